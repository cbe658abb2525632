/**
 * Runs WordPress from Debian's packages in its documented setup: MariaDB, PHP-FPM with OPcache, and nginx. It uses a
 * temporary folder and listens only on 127.0.0.1.
 *
 *     nginx ─┬ port ─────────────────────────────▶ php-fpm ─▶ mariadbd
 *            └ cached port ─▶ 5 s page cache ────▶ php-fpm ─▶ mariadbd
 */

import { type ChildProcess, spawn } from 'node:child_process'
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { cpuMs } from './machine.ts'
import { freePort, run, stopProcess, untilStarted } from './peer-process.ts'
import type { ListedPost } from './read-site.ts'

const packages = 'wordpress wordpress-theme-twentytwentythree mariadb-server php-fpm nginx-light'
const sources = '/usr/share/wordpress'
const needed = ['wp-load.php', 'wp-content/themes/twentytwentythree'].map((path) =>
  join(sources, path),
)
const programs = {
  database: '/usr/sbin/mariadbd',
  php: '/usr/sbin/php-fpm8.2',
  web: '/usr/sbin/nginx',
}

/** A running WordPress site, with its posts newest first. */
export interface Peer {
  readonly url: string
  /** The same site behind a 5 s nginx page cache. */
  readonly cachedUrl: string
  readonly posts: readonly { readonly path: string; readonly id: number }[]
  readonly tags: readonly string[]
  /** The total CPU time of its processes. */
  readonly cpuMs: () => number
}

/** @throws an error that lists the packages to install. */
export function assertInstalled(): void {
  if ([...needed, ...Object.values(programs)].every((path) => existsSync(path))) return
  throw new Error(`WordPress is not installed: apt-get install --no-install-recommends ${packages}`)
}

/** @param cleanUp - receives a stop function for each process. */
export async function startPeer(
  folder: string,
  posts: readonly ListedPost[],
  cleanUp: (step: () => Promise<void>) => void,
): Promise<Peer> {
  const [port, cachedPort] = [await freePort(), await freePort()]
  const url = `http://127.0.0.1:${port}`
  const site = join(folder, 'site')
  cpSync(sources, site, { recursive: true, dereference: true })
  writeFileSync(join(site, 'wp-config.php'), wordpressConfiguration(folder))
  const running: ChildProcess[] = []
  const start = (command: string, args: readonly string[]): void => {
    const child = spawn(command, args, { stdio: ['ignore', 'ignore', 'inherit'] })
    running.push(child)
    cleanUp(() => stopProcess(child))
  }
  startDatabase(folder, start)
  await untilStarted('MariaDB', () => existsSync(join(folder, 'database.sock')))
  query(folder, 'CREATE DATABASE wordpress')
  const stored = fill(site, posts)
  writeFileSync(join(folder, 'php.conf'), phpConfiguration(folder))
  start(programs.php, ['-R', '-F', '-y', join(folder, 'php.conf')])
  writeFileSync(join(folder, 'nginx.conf'), webConfiguration(folder, port, cachedPort))
  start(programs.web, ['-p', folder, '-c', join(folder, 'nginx.conf')])
  await untilStarted(
    'WordPress',
    async () => (await fetch(url).catch(() => undefined))?.status === 200,
  )
  return {
    ...{ url, cachedUrl: `http://127.0.0.1:${cachedPort}` },
    posts: stored.posts.toReversed(),
    tags: stored.tags,
    cpuMs: () =>
      running
        .flatMap(({ pid = 0 }) => [pid, ...listChildPids(pid)])
        .reduce((sum, pid) => sum + (cpuMs(pid) ?? 0), 0),
  }
}

function startDatabase(folder: string, start: (command: string, args: string[]) => void): void {
  const data = join(folder, 'database')
  const commonArgs = ['--no-defaults', `--datadir=${data}`, `--user=${userInfo().username}`]
  run('mariadb-install-db', [
    ...commonArgs,
    '--auth-root-authentication-method=normal',
    '--skip-test-db',
  ])
  const files = [
    `--socket=${join(folder, 'database.sock')}`,
    `--log-error=${join(folder, 'database.log')}`,
  ]
  start(programs.database, [
    ...commonArgs,
    ...files,
    '--skip-networking',
    '--innodb-buffer-pool-size=512M',
  ])
}

function query(folder: string, sql: string): void {
  run('mariadb', [
    '--no-defaults',
    `--socket=${join(folder, 'database.sock')}`,
    '-uroot',
    '-e',
    sql,
  ])
}

function fill(site: string, posts: readonly ListedPost[]): Pick<Peer, 'posts' | 'tags'> {
  const script = fileURLToPath(new URL('peer-fill.php', import.meta.url))
  return JSON.parse(run('php', [script, site], JSON.stringify(posts))) as Pick<
    Peer,
    'posts' | 'tags'
  >
}

/** Blocks outgoing requests and disables WP-Cron, which would delay visitors. */
function wordpressConfiguration(folder: string): string {
  return `<?php
define('DB_NAME', 'wordpress');
define('DB_USER', 'root');
define('DB_PASSWORD', '');
define('DB_HOST', 'localhost:${join(folder, 'database.sock')}');
define('DB_CHARSET', 'utf8mb4');
define('WP_HOME', 'http://' . $_SERVER['HTTP_HOST']);
define('WP_SITEURL', WP_HOME);
define('WP_HTTP_BLOCK_EXTERNAL', true);
define('DISABLE_WP_CRON', true);
define('AUTOMATIC_UPDATER_DISABLED', true);
define('WP_DEFAULT_THEME', 'twentytwentythree');
foreach (['AUTH', 'SECURE_AUTH', 'LOGGED_IN', 'NONCE'] as $name) {
    define($name . '_KEY', 'bench');
    define($name . '_SALT', 'bench');
}
$table_prefix = 'wp_';
if (!defined('ABSPATH')) define('ABSPATH', __DIR__ . '/');
require_once ABSPATH . 'wp-settings.php';
`
}

function phpConfiguration(folder: string): string {
  const { username } = userInfo()
  return `[global]
error_log = ${join(folder, 'php.log')}
[www]
user = ${username}
group = ${username}
listen = ${join(folder, 'php.sock')}
pm = static
pm.max_children = 8
php_admin_value[opcache.enable] = 1
php_admin_value[opcache.revalidate_freq] = 60
`
}

function webConfiguration(folder: string, port: number, cachedPort: number): string {
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
    .map((name) => `${name}_temp_path ${join(folder, name)};`)
    .join('\n')
  const server = (at: number, cache: string): string => `server {
  listen 127.0.0.1:${at};
  root ${join(folder, 'site')};
  index index.php;
  location / { try_files $uri $uri/ /index.php?$args; }
  location ~ \\.php$ {
    include /etc/nginx/fastcgi_params;
    fastcgi_param SCRIPT_FILENAME $document_root$fastcgi_script_name;
    fastcgi_pass unix:${join(folder, 'php.sock')};
    fastcgi_buffers 16 32k;
    ${cache}
  }
}`
  return `user ${userInfo().username};
daemon off;
worker_processes auto;
pid ${join(folder, 'nginx.pid')};
error_log ${join(folder, 'nginx.log')};
events { worker_connections 1024; }
http {
include /etc/nginx/mime.types;
access_log off;
keepalive_requests 1000000;
gzip on;
gzip_types application/rss+xml application/atom+xml text/css application/javascript;
# Each comment comes from another address.
set_real_ip_from 127.0.0.1;
real_ip_header X-Forwarded-For;
${temporary}
fastcgi_cache_path ${join(folder, 'pages')} keys_zone=pages:10m;
${server(port, '')}
${server(
  cachedPort,
  `fastcgi_cache pages;
    fastcgi_cache_key $request_uri;
    fastcgi_cache_valid 200 5s;
    fastcgi_cache_use_stale updating;
    fastcgi_cache_background_update on;
    fastcgi_cache_lock on;`,
)}
}
`
}

function listChildPids(pid: number): readonly number[] {
  try {
    const list = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8')
    return list.split(' ').filter(Boolean).map(Number)
  } catch {
    return []
  }
}

/**
 * Import direction, enforced in CI. Each layer lists the only layers it may import.
 * A new dependency is an architectural decision: change this table in its own commit and say why.
 */
const mayImport = {
  'src/kernel': [],
  'src/bundler': [],
  // The working copy protocol and its client, which run in both the browser and the server.
  'src/sync': [],
  'src/browser': ['src/http/locales', 'src/kernel', 'src/sync'],
  'src/runtime': ['src/kernel'],
  'src/wire': ['src/kernel'],
  'src/terminal': ['src/kernel'],
  buckets: ['src/kernel'],
  mapreduce: ['src/kernel', 'buckets'],
  'src/riak': ['src/kernel', 'src/wire'],
  'src/store': ['src/kernel', 'src/sync', 'src/riak', 'buckets', 'mapreduce'],
  'src/spam': ['src/kernel', 'src/store', 'buckets'],
  'src/search': ['src/kernel', 'src/store', 'buckets'],
  'src/mail': ['src/kernel', 'src/store'],
  // The editor reuses the importer to convert pasted HTML and to escape formulas. This layer also renders the emails
  // that `src/mail` sends to readers.
  'src/http': [
    'src/bundler',
    'src/sync',
    'src/kernel',
    'src/store',
    'src/spam',
    'src/search',
    'src/import',
    'src/mail',
    'buckets',
  ],
  // The exporter defines the archive format, and the importer depends on that definition.
  'src/export': ['src/kernel', 'src/store', 'buckets'],
  'src/import': ['src/kernel', 'src/store', 'src/export', 'buckets'],
  // The embedded node is independent of the blog and can be packaged separately.
  'src/embedded': ['src/kernel', 'src/wire', 'src/runtime', 'src/terminal'],
  'src/bootstrap': [
    ...['src/kernel', 'src/runtime', 'src/terminal', 'src/riak', 'src/store', 'src/search'],
    ...['src/mail', 'src/http'],
  ],
  'src/server': [
    ...['src/kernel', 'src/runtime', 'src/terminal', 'src/store', 'src/search', 'src/spam'],
    ...['src/mail', 'src/http', 'src/export', 'src/import', 'src/bootstrap', 'buckets'],
  ],
  'src/commands': [
    'src/bundler',
    'src/bootstrap',
    'src/server',
    'src/kernel',
    'src/runtime',
    'src/terminal',
    'src/riak',
    'src/store',
    'src/search',
    'src/spam',
    'src/mail',
    'src/http',
    'src/export',
    'src/import',
    'src/embedded',
    'buckets',
    'mapreduce',
    'src/simulator/cli',
  ],
  // The simulator assembles servers and nodes with its own port implementations. Only `simulate`, `chaos` and `ringpost/testing` load it.
  'src/simulator': [
    ...['src/kernel', 'src/runtime', 'src/riak', 'src/store', 'src/search', 'src/spam'],
    ...['src/mail', 'src/http', 'src/embedded', 'src/bootstrap', 'src/server'],
    ...['src/commands', 'src/terminal', 'src/sync', 'buckets'],
  ],
  // `ringpost/testing`. No other layer imports it.
  'src/testing': ['src/kernel', 'src/store', 'src/embedded', 'src/simulator', 'buckets'],
}
/** The folders of `src/http` that pages, feeds and routes build on. */
const pageSupport = ['urls', 'themes', 'content-types', 'page-data', 'context', 'queries']
/** Folders within a layer, lowest first, and the only neighbours that each may import. */
const folders = {
  'src/store/blog': [],
  'src/store/objects': ['blog'],
  'src/store/ring': ['blog', 'objects'],
  'src/store/listings': ['blog', 'objects'],
  'src/store/accounts': ['blog', 'objects'],
  'src/store/media': ['blog', 'objects'],
  'src/store/views': ['blog', 'objects'],
  'src/store/site': ['blog', 'objects'],
  'src/store/posts': ['blog', 'objects', 'listings'],
  'src/store/collaboration': ['blog', 'objects', 'posts'],
  'src/store/working-copies': ['blog', 'objects', 'posts', 'collaboration'],
  'src/store/subscribers': ['blog', 'objects', 'posts'],
  'src/store/comments': ['blog', 'objects', 'listings', 'posts'],
  'src/store/erasing': ['blog', 'objects', 'media', 'listings', 'accounts', 'posts', 'comments'],
  'src/store/changes': ['blog', 'objects', 'ring', 'posts', 'comments'],
  'src/store/backups': ['blog', 'objects', 'media', 'site', 'posts', 'comments'],
  'src/store/maintenance': [
    'blog',
    'objects',
    'ring',
    'listings',
    'media',
    'posts',
    'comments',
    'backups',
  ],

  'src/search/text': [],
  'src/search/index': ['text'],
  'src/search/query': ['text', 'index'],

  'src/http/request': [],
  'src/http/locales': [],
  'src/http/i18n': ['locales'],
  'src/http/metadata': [],
  'src/http/markdown': ['request', 'i18n', 'metadata'],
  'src/http/cache': ['request'],
  'src/http/files': ['request', 'metadata', 'markdown'],
  'src/http/urls': [],
  'src/http/themes': ['files', 'request'],
  'src/http/content-types': [],
  'src/http/page-data': ['markdown', 'urls', 'i18n'],
  'src/http/context': ['request', 'cache', 'files', 'markdown', 'page-data', 'urls'],
  'src/http/queries': ['context', 'page-data', 'urls'],
  'src/http/views': ['cache', ...pageSupport],
  'src/http/comments': ['request', 'i18n', 'markdown', ...pageSupport],
  'src/http/pages': ['request', 'i18n', 'markdown', 'cache', ...pageSupport, 'comments'],
  'src/http/feeds': ['i18n', 'markdown', 'cache', ...pageSupport, 'comments', 'pages'],
  'src/http/metrics': ['cache', 'context'],
  'src/http/routes': [
    'metrics',
    'request',
    'i18n',
    'cache',
    'files',
    ...pageSupport,
    'comments',
    'pages',
    'feeds',
  ],
  'src/http/admin': [
    ...['request', 'i18n', 'markdown', 'files', ...pageSupport, 'comments', 'pages'],
    'subscribers',
  ],
  'src/http/subscribers': ['i18n', 'markdown', ...pageSupport, 'comments', 'pages'],
  'src/http/apps': ['request', 'markdown', 'files', ...pageSupport, 'comments', 'admin'],
  'src/http/api': [
    ...['request', 'markdown', 'cache', 'files', ...pageSupport, 'comments', 'pages', 'admin'],
  ],

  'src/http/apps/common': [],
  'src/http/apps/editing': ['common'],
  'src/http/apps/indieauth': ['common'],
  'src/http/apps/metaweblog': ['common', 'editing'],
  'src/http/apps/micropub': ['common', 'editing'],

  'src/http/admin/common': [],
  'src/http/admin/diff': [],
  'src/http/admin/appearance': ['common'],
  'src/http/admin/cluster': ['common'],
  'src/http/admin/erasing': ['common'],
  'src/http/admin/importing': ['common'],
  'src/http/admin/content-types': ['common'],
  'src/http/admin/media': ['common'],
  'src/http/admin/moderation': ['common'],
  'src/http/admin/views': ['common'],
  'src/http/admin/passkeys': ['common'],
  'src/http/admin/login': ['common', 'passkeys'],
  'src/http/admin/users': ['common', 'login'],
  'src/http/admin/apps': ['common', 'users'],
  'src/http/admin/subscribers': ['common'],
  'src/http/admin/relations': ['common'],
  'src/http/admin/sites': ['common'],
  'src/http/admin/publishing': ['common'],
  'src/http/admin/editor': ['common', 'diff', 'publishing'],
  'src/http/admin/library': ['common', 'editor'],
  'src/http/admin/merging': ['common', 'diff', 'editor'],

  'src/embedded/terms': [],
  'src/embedded/javascript': [],
  'src/embedded/datatype': ['terms'],
  'src/embedded/objects': ['terms', 'datatype'],
  'src/embedded/peers': ['terms'],
  'src/embedded/ring': ['terms', 'objects', 'peers'],
  'src/embedded/security': ['objects', 'ring'],
  'src/embedded/vnode': ['terms', 'datatype', 'objects', 'peers', 'ring'],
  'src/embedded/entropy': ['objects', 'peers', 'ring', 'vnode'],
  'src/embedded/handoff': ['terms', 'objects', 'peers', 'ring', 'vnode'],
  'src/embedded/quorum': ['datatype', 'objects', 'ring', 'vnode'],
  'src/embedded/query': ['terms', 'objects', 'ring', 'vnode', 'quorum'],
  'src/embedded/mapreduce': [
    ...['terms', 'javascript', 'objects', 'ring', 'vnode', 'quorum', 'query'],
  ],
  'src/embedded/node': [
    ...['terms', 'javascript', 'datatype', 'objects', 'peers', 'ring', 'vnode'],
    ...['entropy', 'handoff', 'quorum', 'query', 'mapreduce', 'security'],
  ],
  'src/embedded/console': [
    ...['terms', 'objects', 'ring', 'security', 'vnode', 'entropy', 'handoff', 'node'],
  ],
  'src/embedded/listen': [
    ...['terms', 'datatype', 'objects', 'ring', 'vnode', 'query', 'mapreduce', 'node'],
    'security',
  ],
  'src/embedded/listen/shared': [],
  'src/embedded/listen/http': ['shared'],
  'src/embedded/listen/pb': ['shared'],

  'src/import/text': [],
  'src/import/html': ['text'],
  'src/import/source': ['text'],
  'src/import/check': ['text', 'html', 'source'],
  'src/import/run': ['text', 'source', 'check'],
  // reStructuredText is converted to Markdown before any other processing.
  'src/import/rest': ['text', 'html'],
  'src/import/front-matter': ['text', 'html', 'source'],
  'src/import/sites': ['text', 'html', 'source', 'front-matter'],
  'src/import/markdown': ['text', 'html', 'source', 'front-matter', 'sites', 'rest'],
  'src/import/old-blog': ['text', 'html', 'source'],
  'src/import/wordpress': ['text', 'html', 'source', 'old-blog'],
  'src/import/blogger': ['source', 'old-blog'],
  'src/import/feeds': ['text', 'html', 'source', 'old-blog'],
  'src/import/tumblr': ['text', 'html', 'source', 'old-blog'],
  'src/import/livejournal': ['html', 'source', 'old-blog'],
  'src/import/csv': ['text', 'html', 'source', 'markdown'],
  'src/import/database': ['text', 'html', 'source', 'wordpress', 'old-blog'],
  'src/import/movable-type': ['source', 'old-blog'],
  'src/import/ghost': ['text', 'html', 'source'],
  // Disqus uses WordPress's comment format.
  'src/import/disqus': ['text', 'html', 'source', 'run', 'wordpress', 'old-blog'],
  'src/import/restore': ['run'],

  'src/simulator/world': [],
  'src/simulator/model': ['world'],
  'src/simulator/clients': ['world', 'model'],
  'src/simulator/workloads': ['world', 'model', 'clients'],
  'src/simulator/report': ['world', 'model'],

  'src/commands/store': [],
  'src/commands/checks': [],
}
/** The modules of each layer that other layers may import. */
const entryPoints = {
  'src/export': [
    '(archive|archive-reader|format|post-file|lines|media-name|zip-reader)\\.ts',
    '(export-to|workspace|graph/graph-export)\\.ts',
  ],
  'src/import': [
    ...[
      'open-import',
      'restore/(export-archive|restore-run)',
      'run/import-run',
      'source/import-source',
    ],
    'html/(formulas|pasted)',
    'csv/subscriber-csv',
  ],
  'src/riak': ['[^/]+$', 'client/connect-riak'],
  'src/store': ['blog/', 'open-blog', 'ring/ring-view'],
  'src/embedded': ['index'],
  'src/http': [
    'app',
    'admin/merging/resolution',
    'markdown/(markdown|render-worker-pool)\\.ts',
    'comments/reply-emails',
    'admin/editor/sync-request',
    'files/assets',
    'locales/en\\.json',
  ],
}
/** The only layer that may import each package. */
const packageOwners = {
  hono: '^src/(http|server|simulator/report)/',
  '@hono/node-server': '^src/(server|testing)/',
  'basho-riak-client': '^src/riak/',
  protobufjs: '^src/wire/',
  'classic-level': '^src/runtime/',
  '@fastify/busboy': '^src/http/files/',
  isbot: '^src/http/views/',
  '@simplewebauthn/server': '^src/http/admin/passkeys/',
  marked: '^src/http/',
  'sanitize-html': '^src/http/',
  'image-size': '^src/http/',
  commander: '^src/(commands/|terminal/|embedded/(commands/|main))',
  diff: '^buckets/',
  pino: '^src/runtime/',
  sharp: '^src/runtime/',
  'akismet-api': '^src/spam/',
  '@zxcvbn-ts/(?:core|language-common|language-en)': '^src/runtime/',
  yauzl: '^src/export/',
  yazl: '^src/export/',
  'quickjs-emscripten-core': '^src/embedded/javascript/',
  '@jitl/quickjs-wasmfile-release-sync': '^src/embedded/javascript/',
}
const pure = '^(src/(kernel|store)|buckets|mapreduce)/'

const layerRules = Object.entries(mayImport).map(([layer, allowed]) => ({
  name: `${layer} imports only ${allowed.join(', ') || 'itself'}`,
  severity: 'error',
  from: { path: `^${layer}/` },
  to: { path: '^(src|buckets|mapreduce|test)/', pathNot: [layer, ...allowed].map((l) => `^${l}/`) },
}))
const folderRules = Object.entries(folders).map(([folder, allowed]) => {
  const [, layer, name] = /^(.*)\/([^/]+)$/.exec(folder)
  return {
    name: `${folder} imports only ${allowed.join(', ') || 'itself'} of its layer`,
    severity: 'error',
    from: { path: `^${folder}/` },
    to: { path: `^${layer}/`, pathNot: `^${layer}/(${[name, ...allowed].join('|')})/` },
  }
})
const entryPointRules = Object.entries(entryPoints).map(([layer, open]) => ({
  name: `${layer} is imported only through its entry points`,
  severity: 'error',
  from: { path: '^(src|buckets|mapreduce)/', pathNot: `^(${layer}|src/simulator|src/testing)/` },
  to: { path: `^${layer}/`, pathNot: `^${layer}/(${open.join('|')})` },
}))
const packageRules = Object.entries(packageOwners).map(([name, owner]) => ({
  name: `${name} is imported only by the layer that owns it`,
  severity: 'error',
  from: { path: '^(src|buckets|mapreduce)/', pathNot: [owner] },
  to: { path: `node_modules/${name}/` },
}))

module.exports = {
  forbidden: [
    ...layerRules,
    ...folderRules,
    ...entryPointRules,
    ...packageRules,
    {
      name: 'bucket folders do not import each other',
      severity: 'error',
      from: { path: '^buckets/([^/]+)/', pathNot: '^buckets/imports/' },
      to: { path: '^buckets/[^/]+/', pathNot: '^buckets/($1|text)/' },
    },
    {
      name: 'the import log imports only the site settings, which it stores for undo',
      severity: 'error',
      from: { path: '^buckets/imports/' },
      to: { path: '^buckets/[^/]+/', pathNot: '^buckets/(imports|sites)/' },
    },
    {
      name: 'the embedded node uses the clock, disk and network only through ports',
      severity: 'error',
      from: { path: '^src/embedded/(?!commands/|laboratory/|testing/|[^/]+$)' },
      to: { path: '^src/(runtime|terminal)/' },
    },
    {
      name: 'the src/riak interfaces do not import the client implementation',
      severity: 'error',
      from: { path: '^src/riak/[^/]+$' },
      to: { path: '^src/riak/client/' },
    },
    {
      name: 'shared bucket code does not import individual buckets',
      severity: 'error',
      from: { path: '^buckets/[^/]+$' },
      to: { path: '^buckets/(?!text/)[^/]+/' },
    },
    {
      name: 'pure layers import no Node.js built-ins, except for hashing',
      severity: 'error',
      from: { path: pure, pathNot: '^src/kernel/ids.ts$' },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'src/http imports only the email definitions from src/mail',
      severity: 'error',
      from: { path: '^src/http/' },
      to: { path: '^src/mail/(?!email-message\\.ts)' },
    },
    {
      name: "the simulator's model shares no code with the product",
      severity: 'error',
      from: { path: '^src/simulator/model/' },
      to: { path: '^(buckets|mapreduce|src/(?!simulator/|kernel/))' },
    },
    { name: 'no cycles', severity: 'error', from: {}, to: { circular: true } },
    { name: 'no unresolved imports', severity: 'error', from: {}, to: { couldNotResolve: true } },
    {
      name: 'no dev dependencies in production code',
      severity: 'error',
      from: { path: '^(src|buckets|mapreduce)/', pathNot: '^src/bundler/' },
      to: { dependencyTypes: ['npm-dev'] },
    },
    {
      name: 'the bundler imports only types from dev dependencies',
      severity: 'error',
      from: { path: '^src/bundler/' },
      to: { dependencyTypes: ['npm-dev'], dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'server code does not import browser code',
      severity: 'error',
      from: { path: '^src/(?!browser/)' },
      to: { path: '^src/browser/' },
    },
  ],
  options: {
    tsPreCompilationDeps: true,
    // src/embedded has a package.json of its own.
    combinedDependencies: true,
    tsConfig: { fileName: 'tsconfig.json' },
    doNotFollow: { path: 'node_modules' },
    enhancedResolveOptions: {
      extensions: ['.ts', '.tsx', '.js', '.json'],
      conditionNames: ['import', 'types', 'node', 'default'],
      exportsFields: ['exports'],
    },
  },
}

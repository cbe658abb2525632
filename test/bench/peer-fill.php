<?php
/**
 * Sets up an empty WordPress and stores posts in it, using the WordPress API.
 *
 *     php peer-fill.php FOLDER < posts.json > {"posts": [{"path", "id"}], "tags": [path]}
 */
$_SERVER['HTTP_HOST'] = '127.0.0.1';
define('WP_INSTALLING', true);
require $argv[1] . '/wp-load.php';
require_once ABSPATH . 'wp-admin/includes/upgrade.php';

wp_install('Bench', 'bench', 'bench@example.org', true, '', wp_generate_password());
wp_delete_post(1, true);
$options = [
    'permalink_structure' => '/%postname%/',
    'comment_moderation' => 1,
    'require_name_email' => 0,
    'comments_notify' => 0,
    'moderation_notify' => 0,
    'close_comments_for_old_posts' => 0,
    'blog_public' => 1,
];
foreach ($options as $name => $value) update_option($name, $value);
$wp_rewrite->init();
$wp_rewrite->set_permalink_structure('/%postname%/');
create_initial_taxonomies();
flush_rewrite_rules(false);

$stored = ['posts' => [], 'tags' => []];
wp_defer_term_counting(true);
foreach (json_decode(stream_get_contents(STDIN), true) as $post) {
    $id = wp_insert_post([
        'post_title' => wp_slash($post['title']),
        'post_name' => str_replace('/', '-', $post['slug']),
        'post_content' => wp_slash($post['html']),
        'post_date_gmt' => gmdate('Y-m-d H:i:s', strtotime($post['publishedAt'])),
        'post_date' => gmdate('Y-m-d H:i:s', strtotime($post['publishedAt'])),
        'post_status' => 'publish',
        'post_author' => 1,
        'comment_status' => 'open',
        'tags_input' => $post['tags'],
    ], true);
    if (is_wp_error($id)) exit($id->get_error_message());
    $stored['posts'][] = ['path' => wp_make_link_relative(get_permalink($id)), 'id' => $id];
}
wp_defer_term_counting(false);
foreach (get_terms(['taxonomy' => 'post_tag', 'orderby' => 'count', 'order' => 'DESC']) as $tag) {
    $stored['tags'][] = wp_make_link_relative(get_term_link($tag));
}
echo json_encode($stored);

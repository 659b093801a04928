<?xml version="1.0" encoding="UTF-8"?>
<rss version="2.0" xmlns:content="http://purl.org/rss/1.0/modules/content/" xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:atom="http://www.w3.org/2005/Atom">
<channel>
<title>Glimmer Magazine</title>
<atom:link href="{{ outlet.origin }}{{ path }}" rel="self" type="application/rss+xml"/>
<link>{{ outlet.origin }}/</link>
<description>Celebrity news with a heart</description>
<language>en-US</language>
<lastBuildDate>{{ outlet.last_modified|rfc822 }}</lastBuildDate>
<generator>https://wordpress.org/?v=6.9</generator>
{% for draft in drafts %}
<item>
<title>{{ draft.title }}</title>
<link>{{ outlet.origin }}{{ story_path(draft) }}?utm_source=rss&amp;utm_medium=rss&amp;utm_campaign={{ draft.slug }}</link>
<dc:creator>{{ draft.author or draft.agency }}</dc:creator>
<pubDate>{{ draft.published|rfc822 }}</pubDate>
<category>{{ draft.section }}</category>
<guid isPermaLink="false">{{ outlet.origin }}/?p={{ draft.number }}</guid>
<description>{{ draft.summary }} [&#8230;]</description>
</item>
{% endfor %}
</channel>
</rss>

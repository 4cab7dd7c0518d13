/**
 * Builds the book's site, its PDF and the slides. Asciidoctor converts each page to HTML, and these classes combine the pages:
 *
 * <pre>
 *   outline.adoc ──► Course ─────────┐
 *   manuals.adoc ──► Manuals ────────┤
 *   *.adoc ──► PageRenderer ──► Page ├─► Site ──► Navigation, Links, SearchIndex ──► target/site
 *   *.md ──► Markdown ──► Page ──────┘
 * </pre>
 *
 * The site needs no network and no server. All problems in the sources are reported together, with file and line.
 */
package brokerfromscratch.book;

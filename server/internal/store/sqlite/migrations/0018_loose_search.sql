-- Rebuilds the search index with a third form of the text (loose), which finds near misses.
-- The table is missing if it was corrupt.
DROP TABLE IF EXISTS page_text;

CREATE VIRTUAL TABLE page_text USING fts5 (
    exact, folded, loose, content = '', contentless_delete = 1, tokenize = 'unicode61 remove_diacritics 0'
);

INSERT INTO page_text (rowid, exact, folded, loose)
SELECT document << 20 | number, search_exact(text), search_folded(text), search_loose(text) FROM page WHERE text <> '';

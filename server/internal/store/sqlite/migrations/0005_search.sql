-- The search index: page text with diacritics (exact) and without (folded). The server tokenizes it,
-- so results do not depend on SQLite's tokenizer. The rowid is the document ID, with the page number
-- in the lower 20 bits.
CREATE VIRTUAL TABLE page_text USING fts5 (
    exact, folded, content = '', contentless_delete = 1, tokenize = 'unicode61 remove_diacritics 0'
);

INSERT INTO page_text (rowid, exact, folded)
SELECT document << 20 | number, search_exact(text), search_folded(text) FROM page WHERE text <> '';

CREATE TRIGGER page_gone AFTER DELETE ON page BEGIN
    DELETE FROM page_text WHERE rowid = old.document << 20 | old.number;
END;

-- Pages without text: scans.
CREATE INDEX page_blank ON page (document) WHERE text = '';

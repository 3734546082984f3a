-- The texts of pages, ready for search: with accents and without, both cut into
-- words by the program, so that no dictionary of PostgreSQL's decides what a word
-- is. Of a page's words, without accents, the index has each once, and its first
-- letters only where it is very long.
CREATE TABLE page_text (
    document bigint  NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    number   integer NOT NULL,
    exact    text    NOT NULL,
    folded   text    NOT NULL,
    words    text[] COLLATE "C" NOT NULL,
    PRIMARY KEY (document, number)
);

CREATE INDEX page_text_words ON page_text USING gin (words);

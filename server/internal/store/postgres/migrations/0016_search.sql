-- The search index: page text with diacritics (exact) and without (folded). The server tokenizes it,
-- so results do not depend on PostgreSQL's dictionaries. words holds each distinct folded word,
-- truncated if very long.
CREATE TABLE page_text (
    document bigint  NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    number   integer NOT NULL,
    exact    text    NOT NULL,
    folded   text    NOT NULL,
    words    text[] COLLATE "C" NOT NULL,
    PRIMARY KEY (document, number)
);

CREATE INDEX page_text_words ON page_text USING gin (words);

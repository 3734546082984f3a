CREATE TABLE document (
    id    bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    hash  text COLLATE "C" NOT NULL UNIQUE,
    bytes bigint NOT NULL,
    pages integer NOT NULL,
    info  bytea NOT NULL -- JSON: title, sizes, outline
);

CREATE TABLE page (
    document bigint NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    number   integer NOT NULL CHECK (number > 0),
    blank    boolean NOT NULL, -- without a word: a scan
    words    bytea NOT NULL,   -- deflated: see package kept
    edition  integer NOT NULL, -- of the program's reading
    PRIMARY KEY (document, number)
);

CREATE INDEX page_edition ON page (edition, document, number);

-- Who has uploaded which content: whoever has the file may put it into a
-- meeting.
CREATE TABLE upload (
    document bigint NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    person   text COLLATE "C" NOT NULL,
    PRIMARY KEY (document, person)
);

-- Of which file of an office program a document was made. That file lies beside
-- the documents, by its hash.
CREATE TABLE original (
    document bigint PRIMARY KEY REFERENCES document (id) ON DELETE CASCADE,
    hash     text COLLATE "C" NOT NULL,
    name     text NOT NULL,
    bytes    bigint NOT NULL
);

CREATE INDEX original_hash ON original (hash);

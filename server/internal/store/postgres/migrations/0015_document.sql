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
    blank    boolean NOT NULL, -- the page has no text, as in a scan
    words    bytea NOT NULL,   -- see codec.EncodePageText
    edition  integer NOT NULL, -- document.RendererVersion that extracted the text
    PRIMARY KEY (document, number)
);

CREATE INDEX page_edition ON page (edition, document, number);

-- Who uploaded each document. An uploader may attach it to a meeting.
CREATE TABLE upload (
    document bigint NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    person   text COLLATE "C" NOT NULL,
    PRIMARY KEY (document, person)
);

-- The office file that a document was converted from. It is in the blob store under its hash.
CREATE TABLE original (
    document bigint PRIMARY KEY REFERENCES document (id) ON DELETE CASCADE,
    hash     text COLLATE "C" NOT NULL,
    name     text NOT NULL,
    bytes    bigint NOT NULL
);

CREATE INDEX original_hash ON original (hash);

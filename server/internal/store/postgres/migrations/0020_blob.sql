-- The contents of documents, in rooms that use neither an S3 store nor a folder.
CREATE TABLE blob (
    hash     text COLLATE "C" PRIMARY KEY, -- SHA-256 of the content, hexadecimal
    bytes    bigint  NOT NULL,
    complete boolean NOT NULL DEFAULT false -- false while the chunks are being written
);

CREATE INDEX blob_incomplete ON blob (hash) WHERE NOT complete;

CREATE TABLE blob_chunk (
    hash  text COLLATE "C" NOT NULL REFERENCES blob ON DELETE CASCADE,
    start bigint NOT NULL, -- offset in the content, in bytes
    data  bytea  NOT NULL,
    PRIMARY KEY (hash, start)
);

-- PDF and office files are compressed already.
ALTER TABLE blob_chunk ALTER data SET STORAGE EXTERNAL;

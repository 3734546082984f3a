-- What the office keeps beside the logs: files by their names.
CREATE TABLE drawer (
    name  text COLLATE "C" PRIMARY KEY,
    title text NOT NULL,
    by    text COLLATE "C" NOT NULL,
    at    bigint NOT NULL, -- milliseconds since 1970, UTC
    data  bytea NOT NULL
);

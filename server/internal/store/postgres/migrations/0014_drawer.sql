-- The key-value store: small named files outside the event log, such as templates.
CREATE TABLE drawer (
    name  text COLLATE "C" PRIMARY KEY,
    title text NOT NULL,
    by    text COLLATE "C" NOT NULL,
    at    bigint NOT NULL, -- Unix milliseconds
    data  bytea NOT NULL
);

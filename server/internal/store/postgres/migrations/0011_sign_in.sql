-- The audit log of successful and refused sign-ins. The rows form a hash chain. Expired rows are
-- pruned.
CREATE TABLE sign_in (
    id      bigint PRIMARY KEY, -- without gaps
    at      bigint NOT NULL,    -- Unix milliseconds
    person  text COLLATE "C" NOT NULL, -- '' if the name matches no person
    refused boolean NOT NULL,
    body    bytea NOT NULL,     -- JSON
    hash    bytea NOT NULL
);

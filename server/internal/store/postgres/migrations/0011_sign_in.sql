-- Who signed in, and who was refused. Each line's hash covers the one before it.
-- The oldest leave.
CREATE TABLE sign_in (
    id      bigint PRIMARY KEY, -- without gaps
    at      bigint NOT NULL,    -- milliseconds since 1970, UTC
    person  text COLLATE "C" NOT NULL, -- '' where the name is nobody's
    refused boolean NOT NULL,
    body    bytea NOT NULL,     -- JSON
    hash    bytea NOT NULL
);

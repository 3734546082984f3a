-- The boxes of secret votes, of rooms that can have any of several servers. What is
-- closed can be opened by a key that the servers have while the vote is open, and
-- nobody has afterwards.
CREATE TABLE ballot_box (
    vote    text COLLATE "C" PRIMARY KEY,
    key     text COLLATE "C" NOT NULL, -- what the servers call that key; '' when the vote is closed
    private bytea NOT NULL,            -- closed; empty when the vote is
    public  bytea NOT NULL,
    poll    bytea NOT NULL,            -- empty before the first claim
    size    integer NOT NULL,          -- of a ballot
    room    integer NOT NULL,          -- how many ballots there is room for at first
    ballots bytea NOT NULL             -- closed, and written anew as a whole; plain, by their tokens, when the vote is closed
);

-- Who asked for a signature, under other names, and for what; both closed.
CREATE TABLE ballot_claim (
    vote    text COLLATE "C" NOT NULL REFERENCES ballot_box ON DELETE CASCADE,
    person  bytea NOT NULL,
    blinded bytea NOT NULL,
    PRIMARY KEY (vote, person)
);

-- Random bytes do not get smaller.
ALTER TABLE ballot_box ALTER private SET STORAGE EXTERNAL, ALTER ballots SET STORAGE EXTERNAL;

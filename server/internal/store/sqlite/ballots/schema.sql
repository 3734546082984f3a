-- The tables have no row IDs, which would reveal the order of insertion.

CREATE TABLE ballot_box (
    vote             TEXT PRIMARY KEY,
    private_key      BLOB NOT NULL, -- empty when the vote is closed
    public_key       BLOB NOT NULL,
    poll             BLOB NOT NULL, -- empty before the first claim
    ballot_size      INTEGER NOT NULL, -- bytes
    ballots_per_slot INTEGER NOT NULL, -- initial capacity of each slot
    slot_count       INTEGER NOT NULL,
    sealed           INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- Requests for a blind signature.
CREATE TABLE claim (
    vote    TEXT NOT NULL,
    person  TEXT NOT NULL,
    blinded BLOB NOT NULL,
    PRIMARY KEY (vote, person)
) STRICT, WITHOUT ROWID;

-- Preallocated blocks of ballots; see codec.BallotBlockLayout.
CREATE TABLE slot (
    vote    TEXT NOT NULL,
    number  INTEGER NOT NULL,
    ballots BLOB NOT NULL,
    PRIMARY KEY (vote, number)
) STRICT, WITHOUT ROWID;

-- The unfinished meetings of all rooms. Each room writes its rows in the transaction of the meeting's
-- events.
CREATE TABLE listed (
    room    text COLLATE "C" NOT NULL,
    meeting text COLLATE "C" NOT NULL,
    changed bigint NOT NULL, -- Unix milliseconds
    people  text[] COLLATE "C" NOT NULL, -- IDs of the participants
    body    bytea NOT NULL,  -- copy of the room's summary.body
    PRIMARY KEY (room, meeting)
);

CREATE INDEX listed_people ON listed USING gin (people);

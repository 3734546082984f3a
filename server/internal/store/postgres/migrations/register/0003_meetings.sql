-- The meetings of all rooms that are not over. A room writes its own, each together
-- with the meeting's events.
CREATE TABLE listed (
    room    text COLLATE "C" NOT NULL,
    meeting text COLLATE "C" NOT NULL,
    changed bigint NOT NULL, -- milliseconds since 1970, UTC
    people  text[] COLLATE "C" NOT NULL, -- who takes part
    body    bytea NOT NULL,  -- as the room keeps it
    PRIMARY KEY (room, meeting)
);

CREATE INDEX listed_people ON listed USING gin (people);

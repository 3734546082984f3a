-- A room's meetings and notes name people by their ids for good, and an id may be
-- somebody else's later: when it was given again, or the room came with it. So each room
-- notes whom it has meant by one, and lets nobody else in under it.
ALTER TABLE person ADD number bigint GENERATED ALWAYS AS IDENTITY;

CREATE TABLE meant (
    room   text COLLATE "C" NOT NULL,
    id     text COLLATE "C" NOT NULL,
    number bigint NOT NULL, -- of the person; 0: somebody whom the directory never had
    PRIMARY KEY (room, id)
);

INSERT INTO meant SELECT m.room, p.id, p.number FROM member m JOIN person p ON p.id = m.person;

CREATE FUNCTION note_meant() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO phonghop.meant SELECT NEW.room, id, number FROM phonghop.person WHERE id = NEW.person
        ON CONFLICT (room, id) DO UPDATE SET number = excluded.number;
    RETURN NULL;
END $$;

CREATE TRIGGER note_meant AFTER INSERT ON member FOR EACH ROW EXECUTE FUNCTION note_meant();

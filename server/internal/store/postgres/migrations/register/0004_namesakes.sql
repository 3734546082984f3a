-- Meetings and notes refer to people by ID permanently, but an ID can later belong to someone else: it
-- was reused, or an imported room brought it. The table meant records which person each room knows
-- under an ID, so that the room admits nobody else with it.
ALTER TABLE person ADD number bigint GENERATED ALWAYS AS IDENTITY;

CREATE TABLE meant (
    room   text COLLATE "C" NOT NULL,
    id     text COLLATE "C" NOT NULL,
    number bigint NOT NULL, -- person.number; 0 for someone who was never in the directory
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

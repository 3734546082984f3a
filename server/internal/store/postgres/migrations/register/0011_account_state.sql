-- generation counts the person's new PINs. state is JSON of package account:
-- guess budgets, known devices, and notices of PIN resets.
ALTER TABLE secret
    ADD generation bigint NOT NULL DEFAULT 0,
    ADD state      text COLLATE "C" NOT NULL DEFAULT '';

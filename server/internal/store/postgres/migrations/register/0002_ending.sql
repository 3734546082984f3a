-- A server that ends takes no more rooms.
ALTER TABLE server ADD ending boolean NOT NULL DEFAULT false;

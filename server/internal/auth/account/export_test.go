package account

// HashSlotsInUse returns the number of running hashes in the process and the limit.
func HashSlotsInUse() (inUse, limit int) { return len(globalHashSlots), cap(globalHashSlots) }

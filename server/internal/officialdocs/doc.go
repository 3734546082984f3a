// Package officialdocs has no code. Below it is what makes the documents that the office signs, such as minutes and
// notices. Package record derives the facts from the event log, generator words them, decree30 lays them out, faircopy
// prepares a text that was written elsewhere, and signing and pades add signatures. They may import files, but not
// engine, web or app. The steps from draft to issued are in shared/domain/official.
package officialdocs

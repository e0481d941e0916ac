package replica

import "time"

// NoteDriveVisit says that the files of recent unattended imports were on a drive that the user has just brought. They
// then end a teller's wait for the others, as files do that the user imports. See [Import.Unattended].
func (r *Replica) NoteDriveVisit(now time.Time) { r.noteFileRead(now, true) }

package peers

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/view"
)

// NameOfDevice returns the name that a device's owner gave it.
func NameOfDevice(v *view.View, key record.Key) string {
	device, _ := v.State.People.Devices.Get(key)
	return device.Name
}

// LastSeen says when a device was last heard from.
func LastSeen(v *view.View, device record.Key) *reason.Reason {
	switch heard := HeardFrom(v, device); {
	case device == v.Device:
		return reason.New("seen/here")
	case Reached(v, device):
		return reason.New("seen/now")
	case heard.IsZero():
		return reason.New("seen/never")
	default:
		return reason.New("seen/at", heard)
	}
}

const TaskRemoveDevice view.TaskKind = "remove-device" // remove or keep a device that may be lost

// RemoveDeviceTasks asks about the user's older devices if this one was [view.View.Restored]. A lost device can sign
// until it is revoked.
func RemoveDeviceTasks(v *view.View) (list view.TaskList) {
	if !v.Restored() {
		return list
	}
	h := v.Coop.History()
	recovered, _ := h.IntroducedBy(v.Device)
	for _, key := range v.Me.Devices {
		added, held := h.IntroducedBy(key)
		if key == v.Device || !v.State.People.Stands(key) || (held && h.InPast(recovered, added)) {
			continue
		}
		list.Add(view.Task{
			What: reason.New("task/remove-device", key), Device: key,
			Dismiss: view.DismissKey(TaskRemoveDevice, v.Device, key),
		})
	}
	return list
}

package kit

import (
	"html/template"

	"coop/ui/api"
)

// folderNews is the state of the shared folder in words.
type folderNews struct {
	Word  template.HTML // for the header of every page
	Title template.HTML // for a headline
	More  template.HTML // the sentences under the headline
}

// FolderNews describes the shared folder. It returns nil if none is chosen or it is absent.
func (f Frame) FolderNews() *folderNews {
	folder := f.Status.Folder
	if folder == nil {
		return nil
	}
	switch folder.State {
	case api.FolderFailed:
		title := f.describeFolderFailure(folder)
		return &folderNews{title, title, f.Say("Your latest changes may not be there.")}
	case api.FolderWriting:
		paced := f.Say("Text that you type is written once a minute.")
		if folder.Drive {
			return &folderNews{f.Say("Writing to the drive"), f.Say("Writing to the drive. Leave it in."), paced}
		}
		more := f.Say("If it is on a USB drive, leave that in.") + " " + paced
		return &folderNews{f.Say("Writing to the folder"), f.Say("Writing to the shared folder"), more}
	case api.FolderWritten:
		var written template.HTML
		if !folder.Saved.IsZero() {
			written = f.Say("Last written: {0}.", f.When(folder.Saved))
		}
		if folder.Drive {
			return &folderNews{f.Say("On the drive"), f.Say("Your changes are on the drive. You can pull it."), written}
		}
		more := written + " " + f.Say("If it is on a USB drive, you can pull that now.")
		return &folderNews{f.Say("In the shared folder"), f.Say("Your changes are in the shared folder"), more}
	}
	return nil
}

func (f Frame) describeFolderFailure(folder *api.FolderResponse) template.HTML {
	isFull := FindReason(folder.Problem, "letterbox/full") != nil
	switch {
	case isFull && folder.Drive:
		return f.Say("The drive is full")
	case isFull:
		return f.Say("The shared folder is full")
	case folder.Drive:
		return f.Say("Coop can’t write to the drive")
	}
	return f.Say("Coop can’t write to the shared folder")
}

// folderLeads reports whether the shared folder matters more than the connections: it has failed, it is a drive, or it
// is the only way to others at present.
func (f Frame) folderLeads() bool {
	folder := f.Status.Folder
	if folder == nil || folder.State == api.FolderAbsent {
		return false
	}
	return folder.State == api.FolderFailed || folder.Drive || !f.Connected()
}

// FolderHeadline returns [Frame.FolderNews] while the header shows the folder, and otherwise nil.
func (f Frame) FolderHeadline() *folderNews {
	if !f.folderLeads() || f.Sync().Word != f.folderStatus().Word {
		return nil
	}
	return f.FolderNews()
}

// folderStatus returns the header's indicator while [Frame.folderLeads].
func (f Frame) folderStatus() syncStatus {
	status := syncStatus{Icon: "usb", Word: f.FolderNews().Word, To: "/sync"}
	switch folder := f.Status.Folder; {
	case folder.State == api.FolderFailed:
		status.Icon = "triangle-alert"
		status.Urgent = true
	case folder.State == api.FolderWriting:
		status.Icon = "refresh-cw"
	case folder.Warning != nil:
		status.Icon = "circle-alert"
	case !folder.Drive && folder.Others == 0:
		status.Icon = "circle-dashed"
	case !folder.Drive:
		status.Icon = "circle-check"
	}
	return status
}

package sharedfolder

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"coop/internal/lab/machine"
	"coop/internal/lab/nodetest"
	"coop/ui/api"
)

// newDrive mounts an empty file system of the given size, such as 2m, and returns its root.
func newDrive(t *testing.T, size string) string {
	root := t.TempDir()
	if err := syscall.Mount("tmpfs", root, "tmpfs", 0, "size="+size); err != nil {
		machine.Lacks(t, "no disk of our own here: %v", err)
	}
	t.Cleanup(func() { _ = syscall.Unmount(root, syscall.MNT_DETACH) })
	return root
}

// mount makes a drive appear at a directory, and returns a function that unmounts it there.
func mount(t *testing.T, drive, at string) (unmount func()) {
	check(t, syscall.Mount(drive, at, "", syscall.MS_BIND, ""))
	unmount = func() { _ = syscall.Unmount(at, syscall.MNT_DETACH) }
	t.Cleanup(unmount)
	return unmount
}

func TestMountPointWithoutItsDriveIsNoFolder(t *testing.T) {
	drive := newDrive(t, "2m")
	dir, all := neverMet(t, "Bo")
	ana, bo := all[0], all[1]
	check(t, os.Remove(ana.own())) // Bo's file stays on the mount point, as release 0.8 would have left it
	unmount := mount(t, drive, dir)
	settle(ana, bo)
	unmount()
	bo.restart()
	jam := bo.offer("Jam")
	nodetest.Refuse(t, bo.pass(), emptyMount)

	elsewhere := filepath.Join(filepath.Dir(dir), "USB DISK")
	check(t, os.Mkdir(elsewhere, 0o755))
	unmount = mount(t, drive, elsewhere)
	check(t, bo.pass())
	if status := bo.status(); status.FoundAt != elsewhere || status.State != api.FolderWritten {
		t.Errorf("the drive was not found beside its mount point: %+v", status)
	}
	unmount()
	mount(t, drive, dir)
	if ana.look(); !ana.has(jam) {
		t.Error("the listing is not on the drive")
	}
	mount(t, newDrive(t, "2m"), dir)
	if !ana.visit() {
		t.Error("a new, empty drive is not used")
	}
}

// fill takes all free space in dir, and returns a function that frees it.
func fill(t *testing.T, dir string) (free func()) {
	path := filepath.Join(dir, "film.mp4")
	if err := os.WriteFile(path, make([]byte, 3<<20), 0o644); !isFull(err) {
		t.Fatalf("the drive is not full: %v", err)
	}
	return func() { check(t, os.Remove(path)) }
}

func TestRecordsGoBeforePhotosOnASmallDrive(t *testing.T) {
	drive := newDrive(t, "2m")
	dir, all := neverMet(t, "Bo")
	ana, bo := all[0], all[1]
	mount(t, drive, dir)
	settle(ana, bo)
	wantPaymentWithoutPhotos := func(when string) {
		t.Helper()
		payment := ana.pay("Bo")
		ana.look()
		status := ana.status()
		if status.State != api.FolderWritten || status.Warning == nil || status.Warning.Code != "letterbox/photos-left-out" {
			t.Errorf("%s: %+v", when, status)
		}
		bo.folder.attempted = bo.Now() // so that he only reads
		if bo.look() || !bo.has(payment) {
			t.Errorf("%s, the payment did not arrive", when)
		}
	}
	isWith := ana.attach(600 << 10)
	ana.look()
	free := fill(t, dir)
	wantPaymentWithoutPhotos("on a drive that was filled after the attachment")
	free()
	if settle(bo, ana); !isWith(bo) {
		t.Error("the attachment did not follow when there was room")
	}
	ana.attach(3 << 20)
	wantPaymentWithoutPhotos("with an attachment that is larger than the drive")
}

func TestFullDriveIsReportedUntilThereIsRoom(t *testing.T) {
	drive := newDrive(t, "2m")
	dir, all := neverMet(t, "Bo")
	bo := all[1]
	mount(t, drive, dir)
	free := fill(t, dir)
	bo.pay("Ana")
	if err := bo.pass(); !isFull(err) || bo.status().State != api.FolderFailed {
		t.Errorf("on a full drive: %v, %+v", err, bo.status())
	}
	free()
	bo.Sleep(retryWriteAfter)
	if !bo.look() || bo.status().State != api.FolderWritten {
		t.Errorf("with room again: %+v", bo.status())
	}
}

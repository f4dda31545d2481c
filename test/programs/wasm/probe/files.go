package main

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"math/rand"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// exerciseFiles makes random file calls and prints their results, which must be the same natively and in the simulator.
func exerciseFiles() {
	var seed int64
	fmt.Sscan(os.Args[2], &seed)
	random := rand.New(rand.NewSource(seed))
	names := []string{"a", "b", "ü", "d", "d/a", "d/b", "d/e", "d/e/a", "e", "e/a", "./a", "d/"}
	name := func() string { return names[random.Intn(len(names))] }
	flag := func(value int) int { return value * (random.Intn(3) / 2) }
	files := make([]*os.File, 4)
	for step := 0; step < 1500; step++ {
		slot, path, other := random.Intn(len(files)), name(), name()
		file, offset, data := files[slot], int64(random.Intn(3000)), make([]byte, random.Intn(2500))
		random.Read(data)
		call := random.Intn(18)
		if file == nil && call >= 8 {
			call = 0
		}
		var result any
		var err error
		switch call {
		case 0, 1:
			flags := []int{os.O_RDONLY, os.O_WRONLY, os.O_RDWR, os.O_RDWR}[random.Intn(4)]
			if flags != os.O_RDONLY {
				flags |= (os.O_CREATE - flag(os.O_CREATE)) | flag(os.O_APPEND) | flag(os.O_TRUNC) | flag(os.O_SYNC) | flag(os.O_EXCL)
			}
			file.Close()
			files[slot], err = os.OpenFile(strings.TrimSuffix(path, "/"), flags, 0o644)
		case 2:
			err = os.Mkdir(strings.TrimSuffix(path, "/"), 0o755)
		case 3:
			err = os.Rename(strings.TrimSuffix(path, "/"), strings.TrimSuffix(other, "/"))
		case 4:
			err = os.Remove(path)
		case 5:
			if random.Intn(4) == 0 {
				err = os.RemoveAll(strings.TrimSuffix(path, "/"))
			} else {
				err = os.Link(strings.TrimSuffix(path, "/"), strings.TrimSuffix(other, "/"))
			}
		case 6:
			result, err = describe(os.Stat(path))
		case 7:
			result = listing()
		case 8, 9:
			result, err = file.Write(data)
		case 10:
			result, err = file.WriteAt(data, offset)
		case 11, 12:
			count, failure := file.Read(data)
			result, err = crc32.ChecksumIEEE(data[:count]), failure
		case 13:
			count, failure := file.ReadAt(data, offset)
			result, err = crc32.ChecksumIEEE(data[:count]), failure
		case 14:
			// Offsets in directories differ between file systems.
			if !must(file.Stat()).IsDir() {
				result, err = file.Seek(offset-500, random.Intn(3))
			}
		case 15:
			err = file.Truncate(offset)
		case 16:
			err = file.Sync()
		case 17:
			result, err = describe(file.Stat())
		}
		fmt.Fprintln(os.Stderr, step, call, path, other, short(result), nameOf(err))
	}
}

func short(result any) string {
	sum := crc32.ChecksumIEEE([]byte(fmt.Sprint(result)))
	return fmt.Sprintf("%x", sum&0xffffff)
}

func describe(info fs.FileInfo, err error) (any, error) {
	if err != nil || info.IsDir() {
		return "directory", err
	}
	return info.Size(), nil
}

func listing() (entries []any) {
	filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		content, _ := os.ReadFile(path)
		entries = append(entries, path, entry.IsDir(), crc32.ChecksumIEEE(content))
		return err
	})
	return entries
}

// nameOf hides the wording of error messages, which depends on the platform.
func nameOf(err error) string {
	known := map[string]error{
		"ok": nil, "EOF": io.EOF, "ENOENT": syscall.ENOENT, "EEXIST": syscall.EEXIST, "EISDIR": syscall.EISDIR,
		"ENOTDIR": syscall.ENOTDIR, "ENOTEMPTY": syscall.ENOTEMPTY, "EBADF": syscall.EBADF, "EINVAL": syscall.EINVAL,
		"EPERM": syscall.EPERM,
	}
	for name, each := range known {
		if errors.Is(err, each) {
			return name
		}
	}
	return strings.ToLower(err.Error())
}

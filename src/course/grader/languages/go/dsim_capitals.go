package main

// Explains names that need a capital. Go hides the others from the tests, and its compiler has no reason to complain.

import (
	dsimBytes "bytes"
	dsimFmt "fmt"
	dsimOS "os"
	dsimFilepath "path/filepath"
	dsimReflect "reflect"
	dsimRegexp "regexp"
)

var (
	dsimDeclarations = map[string][]any{}
	dsimHiddenFields = map[dsimReflect.Type]string{}
)

// dsimMissing says why a function or method wasn't found. Reflection doesn't see names without a capital, so this reads
// the source.
func dsimMissing(name string) (message string, places []any) {
	places, isKnown := dsimDeclarations[name]
	if !isKnown {
		places = dsimFind(dsimRegexp.MustCompile(`(?m)^func (\([^)]*\) )?` + dsimRegexp.QuoteMeta(dsimLower(name)) + `\(`))
		dsimDeclarations[name] = places
	}
	if places == nil {
		message = "there is no function or method " + dsimUpper(name)
		if leftOut := dsimOS.Getenv("DSIM_LEFT_OUT"); leftOut != "" {
			message += ". " + leftOut
		}
		return message, nil
	}
	return dsimFmt.Sprintf("%s needs a capital, or the tests can't call it: %s", dsimLower(name), dsimUpper(name)), places
}

func dsimFind(pattern *dsimRegexp.Regexp) (places []any) {
	// The program is at the top of the solution's folder.
	_ = dsimFilepath.WalkDir(dsimFilepath.Dir(dsimOS.Args[0]), func(file string, _ dsimOS.DirEntry, _ error) error {
		if places != nil || dsimFilepath.Ext(file) != ".go" || dsimIsDriver(file) {
			return nil
		}
		text, _ := dsimOS.ReadFile(file)
		if found := pattern.FindIndex(text); found != nil {
			places = []any{[]any{"func", file, 1 + dsimBytes.Count(text[:found[0]], []byte("\n"))}}
		}
		return nil
	})
	return places
}

// dsimHiddenField describes the first field without a capital in data of this type. It is empty if there is none.
func dsimHiddenField(kind dsimReflect.Type) string {
	if found, isKnown := dsimHiddenFields[kind]; isKnown || kind == nil {
		return found
	}
	found := ""
	dsimHiddenFields[kind] = found // A type may contain itself.
	switch kind.Kind() {
	case dsimReflect.Pointer, dsimReflect.Slice, dsimReflect.Array, dsimReflect.Map:
		found = dsimHiddenField(kind.Elem())
	case dsimReflect.Struct:
		for index := 0; found == "" && index < kind.NumField(); index++ {
			if field := kind.Field(index); field.IsExported() || field.Anonymous {
				found = dsimHiddenField(field.Type)
			} else if dsimIsOwn(kind.PkgPath()) {
				found = dsimLost(kind, field)
			}
		}
	}
	dsimHiddenFields[kind] = found
	return found
}

func dsimLost(kind dsimReflect.Type, field dsimReflect.StructField) string {
	return dsimFmt.Sprintf("%s.%s needs a capital, or its value gets lost on the way: %s", kind.Name(), field.Name, dsimUpper(field.Name))
}

// dsimWarn notes a possible reason for a failure.
func dsimWarn(message string, places []any) {
	dsimPresent.did("mistake", map[string]any{"name": "Warning", "message": message, "frames": places})
}

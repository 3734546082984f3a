# Prints go-gl's package.go (the second file) with only the OpenGL functions that the first file calls.
# A function appears five times: as a C type, a C wrapper, a Go variable, a Go wrapper, and a line of Init.

NR == FNR {
    for (rest = $0; match(rest, /gl\.[A-Z][A-Za-z0-9]*\(/); rest = substr(rest, RSTART + RLENGTH)) {
        name = toupper(substr(rest, RSTART + 3, RLENGTH - 4))
        used[name] = 1
        sub(/WITHOFFSET$/, "", name) # a second wrapper for the same function
        used[name] = 1
    }
    next
}

# unused reports whether the name that follows prefix in this line is not called.
function unused(prefix) {
    match($0, prefix "[A-Za-z0-9_]+")
    return !(toupper(substr($0, RSTART + length(prefix), RLENGTH - length(prefix))) in used)
}

end != "" { if ($0 == end) end = ""; next } # inside a block that is left out
/^\/\/ typedef .*APIENTRYP GP/ && unused("APIENTRYP GP") { next }
/^\/\/ static .* glow/ && unused(" glow") { end = "// }"; next }
/^\tgp/ && unused("\tgp") { next }
/^\tif gp/ && unused("\tif gp") { end = "\t}"; next }
/^func [A-Z]/ && !/^func Init(WithProcAddrFunc)?\(/ && unused("func ") { end = "}"; next }
{ print }

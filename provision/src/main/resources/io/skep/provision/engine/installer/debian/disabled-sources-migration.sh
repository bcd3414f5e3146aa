# shellcheck shell=sh disable=SC2154
# Gives back the sources of apt that an earlier release disabled. docker-repository.sh calls these functions.

# Up to 0.6, skep's entry had the repository's own URL, and skep renamed the other files with that URL just before it wrote its key.
# Prints their former names. A file that was renamed at another time was disabled by its owner.
set_aside_earlier() {
    former=$(sed -n 's/^URIs: //p' "$list" 2> /dev/null)
    case $former in '' | mirror+file:*) return 0 ;; esac
    [ -e "$key" ] || return 0
    for file in "${list%/*}"/*.list.disabled "${list%/*}"/*.sources.disabled; do
        if grep -qsF "$former" "$file" && [ ! -e "${file%.disabled}" ]; then
            renamed=$(stat -c %Z "$file")
            [ $((renamed + 5)) -lt "$(stat -c %W "$key")" ] || [ "$renamed" -gt "$(stat -c %Y "$key")" ] || echo "${file%.disabled}"
        fi
    done
}

# give_back FILE...
give_back() {
    for file; do
        mv "$file.disabled" "$file" || continue
        if sources_are_usable; then
            echo "note: $file, which an earlier skep had disabled, is in use again"
        else
            mv "$file" "$file.disabled"
            echo "note: $file.disabled, which an earlier skep renamed, stays disabled, because apt rejects its sources with it"
        fi
    done
}

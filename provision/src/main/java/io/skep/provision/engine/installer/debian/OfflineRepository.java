package io.skep.provision.engine.installer.debian;

import io.skep.provision.engine.installer.InstallerFile;

/**
 * A repository that is made, on a host, of packages that were brought there, as dpkg-scanpackages would make it, and that apt asks in the place of all
 * others: see apt.conf(5), "Directories", and sources.list(5). Those that were brought before are in it too, so that they can be gone back to.
 *
 * @param folder of the packages
 */
record OfflineRepository(String folder) {

    /** Where the folders of all are, each named by sixteen digits. */
    static final String ALL = "/var/lib/skep/packages";

    /** Tells apt, by the variable {@code APT_CONFIG}, to know no other. */
    String settings() {
        return folder + "/apt.conf";
    }

    /**
     * The part of a script that makes it of the packages that are on the host by then. What cannot be written to its end, as on a full disk, never takes
     * its place, for then it would stay as it is. The date is none of the host's: apt refuses lists from the future, and the clocks of such hosts are set
     * back now and then.
     */
    String script(InstallerFile packages, String there) {
        return """
            umask 022
            all=%1$s
            folder=%2$s
            if [ ! -e "$folder/apt.conf" ]; then
            %3$s
              rm -rf "$folder" "$folder.new"
              mkdir -p "$folder.new" "$all/lists/partial"
              tar -xf "$packed" -C "$folder.new" --no-same-owner || refuse 'the packages cannot be unpacked'
              set -e
              cd "$folder.new"
              for package in *.deb; do
                fields=$(dpkg-deb -f "$package") || refuse "$package is no package"
                sum=$(sha256sum < "$package" | cut -d ' ' -f 1)
                printf '%%s\\nFilename: ./%%s\\nSize: %%s\\nSHA256: %%s\\n\\n' "$fields" "$package" "$(stat -c %%s "$package")" "$sum" >> Packages
              done
              sum=$(sha256sum < Packages | cut -d ' ' -f 1)
              printf 'Date: Sat, 01 Jan 2000 00:00:00 +0000\\nSHA256:\\n %%s %%s Packages\\n' "$sum" "$(stat -c %%s Packages)" > Release
              cat > apt.conf <<END
            Dir::Etc::sourcelist "$all/sources.list";
            Dir::Etc::sourceparts "-";
            Dir::State::lists "$all/lists/";
            Dir::Cache::pkgcache "";
            Dir::Cache::srcpkgcache "";
            APT::Sandbox::User "root";
            Acquire::Check-Valid-Until "false";
            END
              cd /
              mv "$folder.new" "$folder"
              rm -f "$packed"
              set +e
            fi
            for each in "$all"/????????????????; do echo "deb [trusted=yes] file:$each ./"; done > "$all/sources.list"
            export APT_CONFIG="$folder/apt.conf"
            apt update
            """.formatted(ALL, folder, packages.arriving(there));
    }
}

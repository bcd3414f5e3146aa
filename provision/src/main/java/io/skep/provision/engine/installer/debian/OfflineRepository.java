package io.skep.provision.engine.installer.debian;

import io.skep.provision.engine.installer.InstallerFile;

/**
 * A local apt repository built on a host from uploaded packages, in the layout that dpkg-scanpackages produces. apt
 * uses it instead of all other sources; see "Directories" in apt.conf(5), and sources.list(5). Earlier uploads stay
 * available for rollbacks.
 *
 * @param directory the directory that contains the packages
 */
record OfflineRepository(String directory) {

    /** The parent of all package directories, each of which is named with 16 hex digits. */
    static final String PACKAGES_DIRECTORY = "/var/lib/skep/packages";

    /** Returns the path of the file that, when set as {@code APT_CONFIG}, restricts apt to this repository. */
    String aptConfigPath() {
        return directory + "/apt.conf";
    }

    /**
     * Returns a script fragment that builds the repository from the uploaded packages. The directory is moved into
     * place only when it is complete, because a partial one (after a full disk, for example) would never be rebuilt.
     * The release date is fixed in the past, because apt rejects indexes from the future and the clocks of offline
     * hosts are sometimes set back.
     */
    String script(InstallerFile packages, String archivePath) {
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
            """.formatted(PACKAGES_DIRECTORY, directory, packages.fetchAndVerifyScript(archivePath));
    }
}

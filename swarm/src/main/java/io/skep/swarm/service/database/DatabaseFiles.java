package io.skep.swarm.service.database;

import io.skep.plans.resource.Address;
import java.util.List;
import java.util.Optional;

/**
 * The files that a database is about to get.
 *
 * @param source the volume's name, or the path on the host
 * @param hosts the hosts on which they are, as far as those answer
 * @param initialized whether a database has set them up
 * @param versions the versions that have written them; empty if nothing tells
 * @param ownNumbering the repository of the running image, if its tag has proved not to be the version of its database
 */
record DatabaseFiles(
        Database database,
        String source,
        List<Address> hosts,
        boolean initialized,
        List<DatabaseVersion> versions,
        Optional<String> ownNumbering) {

    /**
     * Returns the version of the files, if a server cannot use them. Each version of PostgreSQL has a directory of its own, and
     * pg_upgrade leaves the old one.
     */
    Optional<DatabaseVersion> brokenBy(DatabaseVersion server) {
        List<DatabaseVersion> broken = versions.stream().filter(server::breaks).toList();
        return broken.isEmpty() || (database == Database.POSTGRES && broken.size() < versions.size())
                ? Optional.empty()
                : Optional.of(broken.getLast());
    }
}

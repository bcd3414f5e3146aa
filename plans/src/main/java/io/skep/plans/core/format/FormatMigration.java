package io.skep.plans.core.format;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Migrates stored JSON from one format version to the next. Formats are numbered from 1, so a file in format 3 passes
 * through the third migration and all later ones before it is read. Never change the migration of a released format;
 * the tests have fixtures of every format.
 */
@FunctionalInterface
public interface FormatMigration {

    /** The migration to a format that changes only the fields around the content. */
    FormatMigration SAME_CONTENT = _ -> {};

    /** Converts content to the next format, in place. */
    void upgrade(ObjectNode content);

    /**
     * Converts content to the newest format, in place. Content that is not an object is left for the reader to reject.
     *
     * @param migrations all migrations, starting at format 1
     */
    static void migrateToLatest(JsonNode content, int format, List<FormatMigration> migrations) {
        if (content instanceof ObjectNode object) {
            migrations.subList(format - 1, migrations.size()).forEach(migration -> migration.upgrade(object));
        }
    }
}

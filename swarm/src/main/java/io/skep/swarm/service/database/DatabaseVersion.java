package io.skep.swarm.service.database;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The version of a database's server or of its files.
 *
 * @param numbers at least one. A tag such as {@code 11} leaves the others open.
 */
record DatabaseVersion(DatabaseProduct product, List<Integer> numbers) {
    private static final Pattern NUMBERS = Pattern.compile("v?(\\d{1,4}(?:\\.\\d{1,4}){0,2})(?:\\D.*)?");

    /** The releases of Redis that brought a new format of its dump. */
    private static final List<List<Integer>> REDIS_FORMATS =
            List.of(List.of(5, 0), List.of(7, 0), List.of(7, 2), List.of(7, 4));

    /** MySQL 8.0 can go back to this release and to later ones. */
    private static final List<Integer> MYSQL_FIRST_DOWNGRADE = List.of(8, 0, 34);

    static Optional<DatabaseVersion> parse(DatabaseProduct product, String text) {
        Matcher matcher = NUMBERS.matcher(text);
        return matcher.matches()
                ? Optional.of(new DatabaseVersion(
                        product,
                        Stream.of(matcher.group(1).split("\\.", -1))
                                .map(Integer::valueOf)
                                .toList()))
                : Optional.empty();
    }

    int major() {
        return numbers.getFirst();
    }

    /** Returns whether this server is known to refuse or to damage the files of a version. */
    boolean breaks(DatabaseVersion files) {
        if (product != files.product) {
            // MariaDB takes over the files of MySQL 5, and OpenSearch those of Elasticsearch 7.
            return !(product == DatabaseProduct.MARIADB && files.major() < 8)
                    && !(product == DatabaseProduct.OPENSEARCH && files.major() < 8);
        }
        return switch (product) {
            case POSTGRES -> compare(numbers, files.numbers, major() < 10 ? 2 : 1) != 0;
            case MYSQL -> compare(numbers, files.numbers, major() == 8 && isBefore(MYSQL_FIRST_DOWNGRADE) ? 3 : 2) < 0;
            case MARIADB, MONGODB, RABBITMQ, INFLUXDB, NEO4J -> compare(numbers, files.numbers, 2) < 0;
            case SQL_SERVER -> major() < files.major();
            case ELASTICSEARCH, OPENSEARCH -> isBefore(files.numbers);
            case REDIS -> REDIS_FORMATS.stream().anyMatch(format -> isBefore(format) && !files.isBefore(format));
        };
    }

    private boolean isBefore(List<Integer> other) {
        return compare(numbers, other, 3) < 0;
    }

    /** Compares the first numbers, as far as both versions have them. */
    private static int compare(List<Integer> left, List<Integer> right, int count) {
        for (int index = 0; index < Math.min(count, Math.min(left.size(), right.size())); index++) {
            int order = left.get(index).compareTo(right.get(index));
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    /** Returns the product and the version, such as {@code MariaDB 11.4.2}. Of PostgreSQL, only the major version matters. */
    String title() {
        int shown = product != DatabaseProduct.POSTGRES ? 3 : major() < 10 ? 2 : 1;
        return product.title() + " "
                + numbers.stream().limit(shown).map(String::valueOf).collect(Collectors.joining("."));
    }
}

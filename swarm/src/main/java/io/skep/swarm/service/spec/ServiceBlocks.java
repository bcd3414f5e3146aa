package io.skep.swarm.service.spec;

import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The nested blocks of a service as they are, for the mappers to sort and to copy to and from a document. */
record ServiceBlocks(
        List<Entries> port,
        List<Entries> mount,
        List<Entries> network,
        List<Entries> secret,
        List<Entries> config,
        PartlyKnown<Entries> env,
        Entries health,
        Entries restart,
        Entries update,
        Entries rollback) {
    private static final SpecReader<ServiceBlocks> READER = SpecReader.of(ServiceBlocks.class, ServiceSchema.SCHEMA);

    static ServiceBlocks of(Entries spec) {
        return READER.read(spec);
    }

    /** Sorts the blocks of one type, because the engine keeps whatever order it is given. */
    static <T> List<Entries> sorted(List<Entries> blocks, Function<Entries, T> reader, Comparator<T> order) {
        return blocks.stream()
                .map(block -> Map.entry(reader.apply(block), block))
                .sorted(Map.Entry.comparingByKey(order))
                .map(Map.Entry::getValue)
                .toList();
    }
}

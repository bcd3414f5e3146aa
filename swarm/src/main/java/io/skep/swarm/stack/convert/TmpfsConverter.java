package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.yaml.YamlNode;
import java.util.Optional;

/**
 * Converts {@code tmpfs} and {@code shm_size} to tmpfs mounts. A swarm has no other way to set the size of shared
 * memory.
 */
final class TmpfsConverter {

    private static final String SHARED_MEMORY = "/dev/shm";

    private TmpfsConverter() {}

    /**
     * Adds the tmpfs mounts. Must be called after the other mounts are converted, because one of them may be {@code
     * /dev/shm}.
     */
    static void convert(ComposeService service) {
        service.definition()
                .get("tmpfs")
                .ifPresent(value -> YamlNode.items(value).forEach(item -> convertEntry(service, item)));
        Optional<String> size = service.definition().text("shm_size");
        if (size.isPresent() && !service.draft().hasBlockWith("mount", "target", Values.text(SHARED_MEMORY))) {
            SourceRange location = service.location("shm_size");
            VolumesConverter.addMount(service, "shm_size", "tmpfs", SHARED_MEMORY, location)
                    .ifPresent(mount -> putOption(mount, "size", Values.text(size.get()), location));
        }
    }

    private static void convertEntry(ComposeService service, YamlNode item) {
        SourceRange location = item.range();
        String text = YamlNode.text(item).orElse("");
        int colon = text.indexOf(':');
        String target = colon < 0 ? text : text.substring(0, colon);
        Optional<BlockDraft> mount = VolumesConverter.addMount(service, "tmpfs", "tmpfs", target, location);
        for (String option :
                colon < 0 ? new String[0] : text.substring(colon + 1).split(",", -1)) {
            if (option.startsWith("size=")) {
                mount.ifPresent(draft -> putOption(draft, "size", Values.text(option.substring(5)), location));
            } else if (option.startsWith("mode=")) {
                Value mode = FileMountsConverter.toOctal(YamlNode.stringScalar(option.substring(5), location));
                mount.ifPresent(draft -> putOption(draft, "mode", mode, location));
            } else {
                service.reportUnsupported(
                        "tmpfs",
                        "A tmpfs mount in a stack supports only size= and mode=, not \"" + option + "\".",
                        location);
            }
        }
    }

    private static void putOption(BlockDraft mount, String option, Value value, SourceRange location) {
        mount.block("tmpfs", "tmpfs", location).ifPresent(tmpfs -> tmpfs.put(option, value, option, location));
    }
}

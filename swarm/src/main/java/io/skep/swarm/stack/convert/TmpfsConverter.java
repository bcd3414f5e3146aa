package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.yaml.YamlNode;
import java.util.Optional;

/** {@code tmpfs}, and {@code shm_size}, for which a swarm has no setting but such a mount: folders in memory. */
final class TmpfsConverter {

    private static final String SHARED_MEMORY = "/dev/shm";

    private TmpfsConverter() {}

    /** To be called after the other mounts, since one of them may be the shared memory. */
    static void lower(ComposeService written) {
        written.service().get("tmpfs").ifPresent(value -> YamlNode.items(value).forEach(item -> one(written, item)));
        Optional<String> size = written.service().text("shm_size");
        if (size.isPresent() && !written.draft().holds("mount", "target", Values.text(SHARED_MEMORY))) {
            SourceRange place = written.place("shm_size");
            VolumesConverter.mount(written, "shm_size", "tmpfs", SHARED_MEMORY, place)
                    .ifPresent(mount -> put(mount, "size", Values.text(size.get()), place));
        }
    }

    private static void one(ComposeService written, YamlNode item) {
        SourceRange place = item.range();
        String text = YamlNode.text(item).orElse("");
        int colon = text.indexOf(':');
        String target = colon < 0 ? text : text.substring(0, colon);
        Optional<BlockDraft> mount = VolumesConverter.mount(written, "tmpfs", "tmpfs", target, place);
        for (String option :
                colon < 0 ? new String[0] : text.substring(colon + 1).split(",", -1)) {
            if (option.startsWith("size=")) {
                mount.ifPresent(each -> put(each, "size", Values.text(option.substring(5)), place));
            } else if (option.startsWith("mode=")) {
                Value mode = FilesConverter.octal(YamlNode.text(option.substring(5), place));
                mount.ifPresent(each -> put(each, "mode", mode, place));
            } else {
                written.leftOut("tmpfs", "A stack knows size= and mode= of a tmpfs, not \"" + option + "\".", place);
            }
        }
    }

    private static void put(BlockDraft mount, String option, Value value, SourceRange place) {
        mount.block("tmpfs", "tmpfs", place).ifPresent(tmpfs -> tmpfs.put(option, value, option, place));
    }
}

package io.skep.provision.setting.core;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.List;

/** The files on a host that cause a setting's hazard. The hazard does not refuse a plan that has a change for each of them. */
public record CausingFiles(List<String> paths) implements Diagnostic.Extra {
    public CausingFiles {
        paths = List.copyOf(paths);
    }
}

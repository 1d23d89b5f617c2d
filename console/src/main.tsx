import { render } from "preact";
import "./styles/base.css";
import "./styles/frame.css";
import "./styles/parts.css";
import "./styles/ledger.css";
import { resumeMutations } from "./api/mutations";
import { resumeSession } from "./api/session";
import { Console } from "./frame/console";
import { listenToKeys } from "./frame/keyboard";
import { loadAllPages } from "./frame/pages";
import { resumeSingleSignOn } from "./frame/sign-in";
import { copyAmountsPlainly } from "./parts/amount";

resumeSingleSignOn();
resumeSession();
resumeMutations();
listenToKeys();
copyAmountsPlainly();
render(<Console />, document.getElementById("console") ?? document.body);
// The page has to outlive the data centre that served it.
setTimeout(loadAllPages, 500);

#pragma once

#include <string_view>

namespace paxledger::audit {

/// Light and dark, screen and paper.
inline constexpr std::string_view kReportStyle = R"(
:root{color-scheme:light dark;--page:#f5f6f8;--card:#fff;--ink:#1b1f27;--soft:#5d6675;--line:#dfe3ea;--bar:#3b6fd4;
--good:#11734b;--bad:#b3261e;--open:#8a5a00}
@media(prefers-color-scheme:dark){:root{--page:#14171c;--card:#1d2128;--ink:#e7eaf0;--soft:#a0a9b8;--line:#333a45;--bar:#7aa5f5;
--good:#5fd39b;--bad:#ff8a80;--open:#f2bd5b}}
*{box-sizing:border-box}
body{margin:0;background:var(--page);color:var(--ink);font:16px/1.5 system-ui,"Segoe UI",Roboto,"Noto Sans","DejaVu Sans",sans-serif}
main{max-width:1080px;margin:0 auto;padding:24px 20px 48px}
section,.verdict,.tiles div{background:var(--card);border:1px solid var(--line);border-radius:10px}
section{padding:20px 24px;margin-top:16px}
h1{font-size:1.6rem;line-height:1.25;margin:0}h2{font-size:1.15rem;margin:0 0 4px}h3{font-size:.95rem;margin:20px 0 4px}
p{margin:4px 0}.lead,footer,small,caption{color:var(--soft)}.lead{margin-bottom:12px}
code{font:.86em ui-monospace,Menlo,Consolas,"DejaVu Sans Mono",monospace;overflow-wrap:anywhere}
.verdict{display:flex;gap:22px;align-items:center;padding:22px 24px;border-left:8px solid var(--mark)}
.verdict p{color:var(--soft)}
.verdict .word{color:var(--mark);border:2px solid var(--mark);border-radius:8px;padding:6px 14px;font-weight:700;font-size:1.15rem;text-transform:uppercase;letter-spacing:.06em}
.pass{--mark:var(--good)}.fail{--mark:var(--bad)}.incomplete{--mark:var(--open)}
.tiles{display:grid;grid-template-columns:repeat(auto-fit,minmax(150px,1fr));gap:12px;margin:16px 0 0}
.tiles div{padding:12px 16px}dt{color:var(--soft);font-size:.86rem}dd{margin:0;font-size:1.5rem;font-weight:600;font-variant-numeric:tabular-nums}
.checks{list-style:none;margin:8px 0 0;padding:0;display:grid;grid-template-columns:repeat(auto-fit,minmax(380px,1fr));gap:6px 24px}
.checks li{padding-left:1.6em;text-indent:-1.6em}.checks b{display:inline-block;width:1.6em;text-indent:0}.good b,span.good{color:var(--good)}.bad b,.bad em,span.bad{color:var(--bad);font-style:normal;font-weight:600}
.scroll{overflow-x:auto}td code{overflow-wrap:normal;white-space:nowrap}table{border-collapse:collapse;width:100%;font-size:.92rem}
caption{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}
th{text-align:left;color:var(--soft);font-weight:600;font-size:.84rem}
th,td{padding:7px 14px 7px 0;border-bottom:1px solid var(--line);vertical-align:top}tbody tr:last-child td{border-bottom:0}
.n+:not(.n){padding-left:20px}.n{text-align:right;font-variant-numeric:tabular-nums;white-space:nowrap}
.chart{display:block;width:100%;height:auto}.chart text{fill:var(--soft);font-size:13px;font-variant-numeric:tabular-nums}
.bar{fill:var(--bar)}.grid,.axis{stroke:var(--line);fill:none}.axis{stroke:var(--soft)}
.facts{display:grid;grid-template-columns:max-content 1fr;gap:4px 24px;margin:8px 0 0}.facts dt,.facts dd{font-size:1rem;font-weight:400}
pre{margin:8px 0;padding:8px 12px;border:1px solid var(--line);border-radius:6px;white-space:pre-wrap}bdi{overflow-wrap:anywhere}
.lines{display:none;gap:24px;margin-top:72px;break-inside:avoid}.lines p{flex:1;border-top:1px solid var(--ink);font-size:.86rem}
@page{margin:16mm 14mm;@bottom-right{font:7pt sans-serif;content:"Page " counter(page) " of " counter(pages)}}
summary{cursor:pointer;font-weight:600}footer{margin-top:20px;font-size:.86rem}
@media(max-width:640px){.verdict{flex-direction:column;align-items:flex-start;gap:12px}.checks{grid-template-columns:1fr}}
@media print{:root{--page:#fff;--card:#fff;--ink:#000;--soft:#444;--line:#bbb;--bar:#3b6fd4;--good:#11734b;--bad:#b3261e;--open:#8a5a00}
body{font-size:11pt}main{max-width:none;padding:0}section,.tiles div,.verdict{break-inside:avoid}.scroll{overflow:visible}
.lines{display:flex}table{font-size:8.5pt}td code{white-space:normal;overflow-wrap:anywhere}.tiles{grid-template-columns:repeat(auto-fit,minmax(90px,1fr))}
.bar{print-color-adjust:exact;-webkit-print-color-adjust:exact}}
)";

}  // namespace paxledger::audit

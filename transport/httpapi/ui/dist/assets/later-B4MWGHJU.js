import{$ as B,$a as oo,$b as Ge,A as Li,Aa as no,Ab as ro,B as vn,Ba as qi,Bb as Ho,C as Oi,Ca as zi,Cb as Qi,D as ze,Da as Wi,Db as J,E as ht,Ea as Hi,Eb as Zi,F as Ls,Fa as St,Fb as Wt,G as je,Ga as ut,Gb as Xi,H as rt,Ha as Io,Hb as Yi,I as Ni,Ia as Mo,Ib as el,J as Z,Ja as Jo,Jb as tl,Ka as Bo,Kb as ln,L as M,La as We,M as A,Ma as _n,Mb as An,N as V,O as ji,Oa as $s,Ob as Uo,P as C,Pa as O,Q as de,Qa as qo,R as Oe,Ra as zo,Rb as _e,S as X,Sb as Ln,T as re,Tb as q,U as gt,Ub as Vo,V as Ue,Va as Ui,Vb as nl,Wa as on,X as Eo,Xa as he,Xb as ol,Y as E,Ya as Pt,Yb as Ko,Za as Ve,_ as tn,_a as De,a as ot,aa as $i,ab as Vi,ac as rl,b as qe,ba as xn,bb as bt,bc as ve,c as Se,ca as Tn,cb as Ke,cc as sl,d as Oo,db as rn,dc as Ht,e as ft,ea as R,eb as sn,f as ke,fb as Ki,fc as al,g as No,ga as Os,gb as At,gc as il,hb as oe,hc as ll,i as Ci,ia as Fi,ib as Lt,ic as Go,j as _i,ja as Ei,jb as $,jc as cl,k as Ri,ka as G,kb as Ce,kc as ml,l as Si,la as Pe,lb as P,lc as dl,ma as ce,mb as Rn,mc as ul,na as Ns,nb as $e,nc as cn,oa as js,ob as Sn,oc as pl,pa as nn,pb as st,pc as fl,q as kn,qa as Rt,qb as Wo,qc as hl,r as Pi,ra as Cn,rb as Fs,rc as gl,s as jo,sa as qt,sb as ee,ta as Di,tb as zt,tc as Qe,u as t,ua as Ii,ub as Pn,uc as bl,v as se,va as Mi,vb as at,vc as On,w as $o,wa as Ji,wb as an,wc as yl,xa as to,xb as Gi,xc as Es,y as Fo,ya as Bi,yb as yt,yc as Qo,z as Ai,za as Do,zb as Fe,zc as Zo}from"./chunk-H4N6M5ZO.js";import{$ as Y,A as j,B as T,C as Re,D as U,E as S,F as Q,G as Ne,H as ie,I as we,J as yn,K as Yn,L as Ps,M as Jt,N as As,O as Bt,P as xi,S as wn,T as v,U as _t,V as Ae,W as F,X as W,Y as Le,_ as le,b as h,ba as Ti,d as bi,da as Lo,ea as eo,fa as I,g as _,h as pe,i as be,j as ne,k as ye,l as Ct,n as Ao,o as yi,q as wi,r as ki,t as vi,u as H,v as fe,y as N,z as r}from"./chunk-JBK2Y5YI.js";import{a as tu,b as nu,c as f,d as x}from"./chunk-TB6AB2C4.js";var Zc=tu((HP,Qc)=>{"use strict";f();var Zt=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],Af=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,_a=class e{static escapeForHtml(n){return new e().escapeForHtml(n)}static linkify(n){return new e().linkify(n)}static ansiToHtml(n,o){return new e().ansiToHtml(n,o)}static ansiToJson(n,o){return new e().ansiToJson(n,o)}static ansiToText(n,o){return new e().ansiToText(n,o)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(Zt[c][m].color);let n=[0,95,135,175,215,255],o=(c,m,d)=>n[c]+", "+n[m]+", "+n[d],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(o(c,m,d));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(n){return n.replace(/[&<>\"]/gm,o=>o=="&"?"&amp;":o=='"'?"&quot;":o=="<"?"&lt;":o==">"?"&gt;":"")}linkify(n){return n.replace(Af,o=>`<a href="${o}">${o}</a>`)}ansiToHtml(n,o){return this.process(n,o,!0)}ansiToJson(n,o){return o=o||{},o.json=!0,o.clearLine=!1,this.process(n,o,!0)}ansiToText(n,o){return this.process(n,{hyperlinks:!!(o&&o.hyperlinks)},!1)}process(n,o,s){let a=this;o==null&&(o={});let i=n.split(o.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();o.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),o.clearLine=/\r/.test(n);let c=i.map(m=>this.processChunk(m,o,s));if(o&&o.json){let m=a.processChunkJson("",o);return m.content=l,m.clearLine=o.clearLine,c.unshift(m),o.remove_empty&&(c=c.filter(d=>!d.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(n,o,s){o=typeof o>"u"?{}:o;let a=o.use_classes=typeof o.use_classes<"u"&&o.use_classes,i=o.key=a?"class":"color",l={content:n,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:o.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};o.hyperlinks&&(l.link=null);let c=n.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=o.hyperlinks&&n.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[n,"","","m",m[2]]),!c)return l;let d=l.content=c[4],u=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let p=this;for(m&&(p.link=m[1]||null);u.length>0;){let g=u.shift(),b=parseInt(g);if(isNaN(b)||b===0)p.fg=p.bg=null,p.decorations=[];else if(b===1)p.addDecoration("bold");else if(b===2)p.addDecoration("dim");else if(b===3)p.addDecoration("italic");else if(b===4)p.addDecoration("underline");else if(b===5)p.addDecoration("blink");else if(b===7)p.addDecoration("reverse");else if(b===8)p.addDecoration("hidden");else if(b===9)p.addDecoration("strikethrough");else if(b===21)p.removeDecoration("bold");else if(b===22)p.removeDecoration("bold"),p.removeDecoration("dim");else if(b===23)p.removeDecoration("italic");else if(b===24)p.removeDecoration("underline");else if(b===25)p.removeDecoration("blink");else if(b===27)p.removeDecoration("reverse");else if(b===28)p.removeDecoration("hidden");else if(b===29)p.removeDecoration("strikethrough");else if(b===39)p.fg=null;else if(b===49)p.bg=null;else if(b>=30&&b<38)p.fg=Zt[0][b%10][i];else if(b>=90&&b<98)p.fg=Zt[1][b%10][i];else if(b>=40&&b<48)p.bg=Zt[0][b%10][i];else if(b>=100&&b<108)p.bg=Zt[1][b%10][i];else if(b===38||b===48){let y=b===38;if(u.length>=1){let k=u.shift();if(k==="5"&&u.length>=1){let w=parseInt(u.shift());if(w>=0&&w<=255)if(!a)this.PALETTE_COLORS||p.setupPalette(),y?p.fg=this.PALETTE_COLORS[w]:p.bg=this.PALETTE_COLORS[w];else{let L=w>=16?"ansi-palette-"+w:Zt[w>7?1:0][w%8].class;y?p.fg=L:p.bg=L}}else if(k==="2"&&u.length>=3){let w=parseInt(u.shift()),L=parseInt(u.shift()),D=parseInt(u.shift());if(w>=0&&w<=255&&L>=0&&L<=255&&D>=0&&D<=255){let z=w+", "+L+", "+D;a?y?(p.fg="ansi-truecolor",p.fg_truecolor=z):(p.bg="ansi-truecolor",p.bg_truecolor=z):y?p.fg=z:p.bg=z}}}}}if(p.fg!=="ansi-truecolor"&&(p.fg_truecolor=null),p.bg!=="ansi-truecolor"&&(p.bg_truecolor=null),p.fg===null&&p.bg===null&&p.decorations.length===0&&p.link===null)return l;{let g=[],b=[],y={};return l.fg=p.fg,l.bg=p.bg,l.fg_truecolor=p.fg_truecolor,l.bg_truecolor=p.bg_truecolor,l.decorations=p.decorations,l.decoration=p.decorations.slice(-1).pop()||null,o.hyperlinks&&(l.link=p.link),l.was_processed=!0,l}}processChunk(n,o,s){o=o||{};let a=this.processChunkJson(n,o,s),i=o.use_classes;if(a.decorations=a.decorations.filter(g=>{if(g==="reverse"){a.fg||(a.fg=Zt[0][7][i?"class":"color"]),a.bg||(a.bg=Zt[0][0][i?"class":"color"]);let b=a.fg;a.fg=a.bg,a.bg=b;let y=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=y,a.isInverted=!0,!1}return!0}),o.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],d={},u=g=>{let b=[],y;for(y in g)g.hasOwnProperty(y)&&b.push("data-"+y+'="'+this.escapeForHtml(g[y])+'"');return b.length>0?" "+b.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(g=>{if(i){c.push("ansi-"+g);return}g==="bold"?c.push("font-weight:bold"):g==="dim"?c.push("opacity:0.5"):g==="italic"?c.push("font-style:italic"):g==="hidden"?c.push("visibility:hidden"):g==="strikethrough"?m.push("line-through"):m.push(g)}),m.length&&c.push("text-decoration:"+m.join(" "));let p=a.content;return(!a.link||l.length||c.length||Object.keys(d).length)&&(i?p='<span class="'+l.concat(c).join(" ")+'"'+u(d)+">"+p+"</span>":p='<span style="'+l.concat(c).join(";")+'"'+u(d)+">"+p+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(p='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+p+"</a>"),p}addDecoration(n){this.decorations.indexOf(n)<0&&this.decorations.push(n)}removeDecoration(n){let o=this.decorations.indexOf(n);for(;o>=0;)this.decorations.splice(o,1),o=this.decorations.indexOf(n)}};Qc.exports=_a});f();f();f();var Ze=10,Xo=e=>JSON.stringify([T(e),e.doubts.map(({kind:n})=>n),e.choices.map(({answer:n,tasks:o,run_id:s,rebuilds:a})=>[n,o,a?.[0]?.job??s])]);function Yo(e,n){let o=Xo(e),s=e.choices.find(({answer:i})=>i===B(n,o)),a=B(n,`task ${o}`);return s?.answer==="from_task"&&a?{...s,tasks:[a]}:s}var Ot=class extends le{constructor(n=r(`Nothing was started. Choose an answer in the preview first.
未启动任何运行。请先在预览中选择一个答案。`)){super(n)}};function ou({question:e,proposed:n}){let s=(R(Q(T(e))).data?.spec?.tasks??[]).filter(({name:a})=>a!==n).map(({name:a})=>[a,a]);return t(ce,{name:`task ${Xo(e)}`,label:r(`Repeat from task
从此任务开始重新运行`),options:[["",n],...s]})}function ru({question:e,shared:n}){let o=T(e);return t("fieldset",{class:"question",children:[t("legend",{children:[t(se,{name:"alert"})," ",t(J,{text:e.text,job:o})]}),t("ul",{children:e.doubts.map(({text:s})=>t("li",{children:t(J,{text:s,job:o})},s))}),t("ol",{children:e.choices.map(({answer:s,text:a,tasks:i=[]})=>t("li",{children:[t(Pe,{type:"radio",name:Xo(e),value:s,label:a}),s==="from_task"&&t(ou,{question:e,proposed:i.join(", ")})]},s))}),n&&t("p",{children:r(`The answer applies to all selected rows of this job that have such doubts.
该答案适用于此作业有同类疑问的所有已选行。`)}),e.advice?.map(s=>t("small",{children:s},s))]})}function er({of:e}){let n=[...Map.groupBy(e,Xo)];return t(h,{children:[n.slice(0,Ze).map(([o,[s,a]])=>s&&t(ru,{question:s,shared:!!a},o)),n.length>Ze&&t("p",{children:r(`Further questions: {n}. They appear after these.
还有 {n} 个问题，将在处理完以上问题后显示。`,{n:n.length-Ze})})]})}var tr=({rows:e})=>t("small",{hidden:e<=Ze,children:r(`The preview covers {n} rows. Other rows that have a question are not started, and appear next.
预览涵盖 {n} 行。其余有问题的行不会启动，随后会显示。`,{n:Ze})}),Nn=class{left;asked=new Set;constructor(n){this.left=new Set(n)}first(){return[...this.asked.size>0?this.asked:this.left].slice(0,Ze)}async settle(n,o){this.asked.delete(n);let s=await o.catch(a=>{throw a instanceof Ot&&this.asked.add(n),a});return this.left.delete(n),s}};f();var su=1e3,au=30;async function kl(e){for(let n=0;Qe(e);){await new Promise(o=>setTimeout(o,su));try{e=await eo(ie(e.id,"",{no_output:!0})),n=0}catch(o){if(++n>au)throw o}}return e}async function iu({tasks:e,time:n,run_id:o,...s},a){let i=await Jo(T(s))({time:n,tasks:e}),l={run:i.id,job:U(T(s))};if(_n(await kl(i).catch(()=>i))!=="succeeded")throw new le(r(`Side run {run} of job {job} has not succeeded, so nothing was retried.
作业 {job} 的旁路运行 {run} 未成功，因此未重试。`,l));try{return await I("POST",ie(o,"/retry"),{...a,rebuilt:!0})}catch(c){for(let p of document.querySelectorAll(".question [value=rebuild]"))p.checked=!1;let{reason:m,message:d}=Y(c),u=r(`Side run {run} of job {job} has succeeded, but nothing was retried.
作业 {job} 的旁路运行 {run} 已成功，但未重试。`,l);throw m==="needs_answer"?new Ot(`${u} ${r(`Answer the next question in the preview.
请回答预览中的下一个问题。`)}`):new le(`${u} ${d}`)}}var wl=new Map;function vl(e,n){let o=wl.get(T(e))?.then(kl,()=>{}),s=Promise.resolve(o).then(()=>iu(e,n));return wl.set(T(e),s),s}var jn=30,mn=e=>e.slice(0,jn).join(", ")+(e.length>jn?", …":"");function lu({task:e,shards:n,run_id:o,for:s}){return`${(e&&n?r(`{n} shard of {task}|{n} shards of {task}
{task} 的 {n} 个分片`,{n,task:e}):e)??r(`steps that could not be checked
无法检查的步骤`)} (${s??o})`}var Ds=e=>mn(Object.values(e.unstarted??{}).flat().map(lu)),xl=()=>t("p",{children:r(`A new run of the current version repeats every task.
将按当前版本启动新的运行，重新运行所有任务。`)});function $n({plan:e}){let n=(...a)=>e.tasks.filter(({action:i})=>a.includes(i)).map(({name:i})=>i),[o,s]=[n("keep"),n("continue","repeat","add")];return e.new_run&&e.tasks.length===0?t(xl,{}):e.new_run?t(re,{rows:[[r(`Will run: {n} of {total} tasks
将运行 {total} 个任务中的 {n} 个`,{n:s.length,total:e.tasks.length}),t("strong",{children:mn(s)})],[r(`Omitted
未包含`),mn(o)]]}):t(h,{children:[t(re,{rows:[[r(`Kept
保留`),mn(o)],[r(`Marked as done
标记为完成`),mn(n("mark_done"))],[r(`Passed without running
未运行即跳过`),Ds(e)],[r(`Will run
将运行`),mn(s)],[r(`Skipped or removed
跳过或移除`),mn(n("skip","remove"))],[r(`New workspace
新工作区`),e.new_workspace]]}),(e.question?.doubts??e.notes)?.map(({text:a})=>t(C,{tone:"warn",children:a},a))]})}function or(e,{answer:n,tasks:o=[]}){return n==="again"?{latest:!0}:n==="from_task"?{...e,from_tasks:o}:n==="mark_done"?{...e,keep:!0,mark_done:[...e.mark_done??[],...o]}:{...e,keep:n==="keep"}}var Is=()=>r(`The chosen times were marked as done, without running anything.
已将所选时间标记为完成，未运行任务。`),Ms=({n:e})=>t("strong",{children:r(`{n} time will be marked as done, without running.|{n} times will be marked as done, without running.
将把 {n} 个时间标记为完成，不运行任务。`,{n:e})}),Js=e=>new le(e??r(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`));async function cu({namespace:e,name:n},{range:o}){let s=async a=>{let i=S("/v1/heal",{namespace:e,job:n,...o,undone:!0,dry_run:a}),{queued:l,jobs:c}=await I("POST",i,{done:!0});if(l===0)throw Js(c[0]?.note);return l};return{effect:await s(!0).then(a=>t(Ms,{n:a}),St),start:()=>s(!1).then(Is)}}var Bs=({namespace:e},{tasks:n},o,s)=>({effect:t("p",{children:r(`The retry starts when the side run has succeeded. Keep this page open until then.
旁路运行成功后才会重试。在此之前请勿关闭此页面。`)}),start:()=>vl({...o,namespace:e,tasks:n},s)}),nr=(e,n)=>I("POST",ie(e,"/retry/plan"),n);async function Nt(e,n,o){let s=await nr(e,n),a=s.question&&Yo(s.question,o),i=a?or(n,a):n,l=()=>I("POST",ie(e,"/retry"),i);if(!s.question)return{questions:[],options:i,start:l,effect:t($n,{plan:s})};let c=[s.question];if(!a)return{questions:c,options:i,start:()=>Promise.reject(new Ot)};let m=a.rebuilds?.[0],d=a.answer==="done"?await cu(s.question,a):m&&Bs(s.question,a,m,n);if(d)return{questions:c,options:i,...d};let u=i.latest?t(xl,{}):await nr(e,i).then(p=>t($n,{plan:p}),St);return{questions:c,options:i,start:l,effect:u}}var Fn=({questions:e,effect:n})=>t(h,{children:[t(er,{of:e}),n]});function mu(e,n){let o=new Nn(e),s=async(i,l)=>Nt(i.id,await n(i,l),l),a=async(i,l)=>{let{questions:c,effect:m}=await s(i,l).catch(u=>({questions:[],effect:St(u)})),d=e.length>1&&m&&t("strong",{children:On(i,"").name});return{questions:c,effect:t(h,{children:[d,m]},i.id)}};return{perform:(i,l)=>o.settle(i,s(i,l).then(({start:c})=>c())),preview:async i=>{let l=await Promise.all(o.first().map(c=>a(c,i)));return t(h,{children:[t(Fn,{questions:l.flatMap(({questions:c})=>c),effect:l.map(({effect:c})=>c)}),t(tr,{rows:e.length})]})}}}f();f();f();f();var it=(e=[],n,o)=>e.map((s,a)=>a===n?{...s,...o}:s),Xe=(e=[],n)=>e.filter((o,s)=>s!==n),so=(e=[],n,o)=>[...e.filter(s=>s!==n),...o?[n]:[]];function Ut(e,n=[]){let o=n.find(s=>/[,，]/.test(s)&&e.includes(s));return o?e.split(o).flatMap((s,a)=>[...a>0?[o]:[],...Ut(s,n)]):e.split(/[,，]/).map(s=>s.trim()).filter(Boolean)}f();var wt=e=>typeof e=="object"&&e!==null&&Object.getPrototypeOf(e)===Object.prototype;function zs(e){let n=o=>Object.fromEntries(Object.entries(o).sort(([s],[a])=>s<a?-1:1));return JSON.stringify(e??null,(o,s)=>wt(s)?n(s):s)}var lt=(e,n)=>zs(e)===zs(n),Tl=new Set(["tasks","params","receivers","files","pools"]),Cl=new Set("add after approvers at depends_on holidays mention mute on one_of overlap_by shared_with to values workdays".split(" "));function qs(e,n,o){let s=c=>{let m=new Map;return c.map(d=>{let u=zs(Tl.has(e)&&wt(d)?d.name:d),p=(m.get(u)??0)+1;return m.set(u,p),`${p} ${u}`})},[a,i]=[s(n),s(o)],l=!Tl.has(e)&&!Cl.has(e)&&a.length===i.length&&i.filter((c,m)=>c!==a[m]).length===1;return new Map((l?a:i).map((c,m)=>[c,o[m]]))}function du(e,n,o){let s=i=>[...i.keys()].filter(l=>!e.has(l)).sort(),a=([i,l])=>!(n.has(i)&&o.has(i))&&!lt(n.get(i),l)&&!lt(o.get(i),l);return!lt(s(n),s(o))&&[...e].some(a)}function rr(e,n,o){let s=[],a=(l,c,m,d,u)=>{let[p,g,b]=[qs(c,m,m),qs(c,m,d),qs(c,m,u)];if(du(p,g,b))return;let y=[...new Set([...b.keys(),...g.keys()])].flatMap((k,w)=>{let L=g.get(k)??b.get(k),D=wt(L)&&typeof L.name=="string"?L.name:w+1,z=i(`${l} ${D}`,"",p.get(k),g.get(k),b.get(k));return z===void 0?[]:[z]});return y.length===0&&d.length>0&&u.length>0?void 0:y},i=(l,c,m,d,u)=>{if(lt(d,m))return u;if(lt(u,m)||lt(u,d))return d;let p=[m,d,u].filter(g=>g!==void 0);if(p.every(wt)&&(c!==""||d&&u)){let g=[...new Set(p.flatMap(Object.keys))],b=(k,w)=>wt(k)&&Object.hasOwn(k,w)?k[w]:void 0,y=k=>i(`${l} ${k}`,k,b(m,k),b(d,k),b(u,k));return Object.fromEntries(g.map(k=>[k,y(k)]).filter(([,k])=>k!==void 0))}if(p.every(Array.isArray)&&(Cl.has(c)||p.flat().every(wt))){let g=y=>y??[],b=a(l,c,g(m),g(d),g(u));if(b)return b}return s.push(l.trim()),d};return{merged:i("","",e,n,o),overlaps:s}}H(["off","已关闭"]);function ue(e,n){let[o]=_(()=>e);return s=>lt(n(s),n(o))?o:s}var jt=yi(0);function Sl(e){be(()=>{if(e)return jt.value++,()=>{jt.value--}},[e])}function K(e){let{label:n,value:o,onChange:s,error:a,hint:i=a,rows:l,wide:c,masked:m,type:d="text",...u}=e,p=Ao(),g=ue(o,L=>L?.replace(/\r\n?/g,`
`)??""),[b]=_(/[\r\n]/.test(o??"")),y=l??(b?1:void 0),k=a!==void 0;Sl(k);let w={...u,id:p,value:o??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":k,"aria-describedby":i&&`${p}-hint`,onInput:L=>s(g(L.currentTarget.value))};return t("div",{class:c??y?"field wide":"field",children:[t("label",{for:p,children:n}),y?t("textarea",{...w,class:"mono",rows:Math.min(20,Math.max(y,w.value.split(`
`).length))}):t("input",{...w,type:d,class:m?"masked":void 0}),i&&t("small",{id:`${p}-hint`,children:i})]})}function En({value:e,onChange:n,...o}){let[s=[]]=_(e),[a,i]=_(s.join(", ")),l=ue(e,(m=[])=>m);return t(K,{...o,value:a,onChange:m=>{i(m),n(l(Ut(m,s)))}})}function sr({value:e,onChange:n,hint:o,...s}){let[a,i]=_(e?.toString()??""),l=d=>/^\s*\d{0,15}\s*$/.test(d),c=d=>{i(d),l(d)&&n(d.trim()?Number(d):void 0)},m=l(a)?void 0:r(`Enter a whole number.
请输入整数。`);return t(K,{...s,inputMode:"numeric",error:m,hint:m??o,value:a,onChange:c})}var Dn=({spec:e,change:n,stored:o})=>t(h,{children:[t(K,{label:r(`Name
名称`),name:"name",readOnly:!!o,value:e.name,onChange:s=>n({name:s})}),t(K,{label:r(`Namespace
命名空间`),name:"namespace",readOnly:!!o,value:e.namespace,onChange:s=>n({namespace:s})})]});function Ie({label:e,name:n,value:o,options:s,onChange:a}){let[i]=_(o),l=[...new Set([i,o])].filter(m=>!Object.hasOwn(s,m)),c=[...Object.entries(s),...l.map(m=>[m,m])];return t(ce,{label:e,name:n,value:o,options:c,onChange:m=>a(m.currentTarget.value)})}function He({label:e,checked:n=!1,onChange:o}){return t(Pe,{label:e,checked:n,onChange:s=>o(s.currentTarget.checked)})}function Ws({label:e,children:n}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:n})]})}function Vt({label:e,options:n,value:o,onChange:s}){let a=ue(o,(i=[])=>i.toSorted());return t(Ws,{label:e,children:n.map(([i,l],c)=>t(He,{label:l,checked:o?.includes(i),onChange:m=>s(a(so(o,i,m)))},c))})}var ar=e=>rn(`2024-01-0${e+1}`,{weekday:"short"}),_l=[86400,3600,60,1];function Rl(e,n){return/^\s*(\d+\.?\d*|\.\d+)?\s*$/.test(e)?Number(e)?`${(Number(e)*n).toFixed(3)}s`:"":Ei(e)}function dn({label:e,name:n,value:o,placeholder:s,onChange:a}){let[{amount:i,unit:l},c]=_(()=>{let g=je(o??"")/1e3,b=g?_l.find(y=>g%y===0)??1:60;return{amount:g?String(g/b):"",unit:b}}),m=ue(o,(g="")=>Math.round(je(g))||0),d=(g,b)=>{c({amount:g,unit:b});let y=Rl(g,b);y!==void 0&&a(m(y||void 0))},u=Rl(i,l)===void 0;Sl(u);let p=[r(`days
天`),r(`hours
小时`),r(`minutes
分钟`),r(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{inputMode:"decimal",autocomplete:"off",name:n,"aria-invalid":u,"aria-label":e,placeholder:s,value:i,onInput:g=>d(g.currentTarget.value,l)}),t("select",{name:`${n}-unit`,"aria-label":r(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:g=>d(i,Number(g.currentTarget.value)),children:_l.map((g,b)=>t("option",{value:g,children:p[b]},g))})]}),u&&t("small",{children:r(`Enter a number, and choose its unit.
请输入数字，并选择单位。`)})]})}function ao({of:e}){if(e instanceof le&&e.diagnostics.length===0)return t(C,{tone:"bad",children:e.message});let n=e instanceof le?e.diagnostics:e;return t(h,{children:[...new Map(n.map(({summary:o,detail:s,warning:a})=>[s||o,a]))].map(([o,s])=>t(C,{tone:s?"warn":"bad",children:t("span",{lang:"en",children:o})},o))})}function xe({title:e,problems:n=[],onRemove:o,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(ao,{of:n}),o&&t("button",{type:"button",class:"link remove","aria-label":`${r(`Remove
移除`)} ${e}`,onClick:o,children:r(`Remove
移除`)})]})}f();var ir="(form)",$t="(redacted)",Pl=(e,n)=>e==="pool"?{kind:e,name:n}:{kind:e,...Re(n)},lr=(e,n)=>e.name===n.name&&e.namespace===n.namespace,Al=({kind:e,namespace:n,name:o})=>S(`/v1/${e}s/${encodeURIComponent(o)}/definition`,{namespace:n});function io(e,n){let{jobs:o,receivers:s=[],pools:a=[],calendars:i=[],defaults:l=[],executor_apps:c=[]}=e;return[o,s,a,i,l,c].flat().length===1?e[`${n}s`]?.[0]:void 0}async function cr(e,n,o){let s=io(await I("POST",S("/v1/parse",{namespace:o}),{files:[n]}),e);if(!s)throw new le(r(`The text must declare this object and nothing else.
文本必须声明此对象，且不能包含其他对象。`),400);return s}async function mr(e,n,o){return(await I("POST","/v1/print",{[e]:n,json:o.name?.endsWith(".json")})).text??""}function Ll({jobs:e,pools:n=[],receivers:o=[],declared:s=[]},a){return{job:e.map(({job:l,action:c})=>({...l,created:c==="create"})),pool:n,receiver:o,calendar:s.filter(({kind:l})=>l==="calendar")}[a.kind].some(l=>lr(l,a)&&l.created)}f();f();var dr=e=>e.replace(/^\uFEFF/,"").replace(/\r?\n?$/,"");function lo(e=""){let n={url:r(`Webhook URL
Webhook 地址`),secret:r(`Signing secret
签名密钥`),routing_key:r(`Routing key
路由密钥`),server:r(`Mail server
邮件服务器`),from:r(`Sender
发件人`),to:r(`Recipients, separated by commas
收件人（用逗号分隔）`),username:r(`User name
用户名`),password:r(`Password
密码`),command:r(`Program
程序`)};return(x.find(({name:o})=>o===e)?.destination??[]).map(({name:o,required:s,secret:a})=>({name:o,label:n[o]??o,required:s,masked:a&&o!=="url",placeholder:o==="server"?"mail.example.com:587":void 0}))}function ur(e,n){return e==="to"?Ut(n):e==="secret"||e==="password"?dr(n):n.trim()}f();var Hs=()=>({failure:r(`A run fails
运行失败`),recovered:r(`The job recovers
作业恢复`),missed:r(`A run is missed
错过运行`),late:r(`A run is late
运行延迟`),success:r(`A run succeeds
运行成功`)}),Us=()=>({...Hs(),slow:r(`A run is slow
运行缓慢`),lost:r(`An attempt is lost
尝试丢失`),retry:r(`An attempt is retried
尝试将被重试`),start:r(`A run starts
运行开始`),approval:r(`A task waits for approval
任务等待审批`),problem:r(`Any other problem arises
出现其他问题`),deleted:r(`A job is deleted
作业被删除`),node_lost:r(`A node is unreachable
节点失联`),node_faulty:r(`A node cannot start work
节点无法启动任务`),scaling_stuck:r(`Autoscaling is stuck
自动伸缩受阻`),no_leader:r(`There is no leader
没有主节点`),clock_off:r(`A clock is wrong
时钟偏差`),disk_full:r(`A disk is nearly full
磁盘将满`),receiver_failing:r(`Another receiver is failing
其他接收方发送失败`)});function uu({of:e,spec:n,change:o,stored:s}){let{name:a,label:i,required:l,masked:c,placeholder:m}=e,d=n[a],[u,p]=_(typeof d=="string"&&d!==$t?d:"");if(a==="to")return t(En,{label:i,name:a,wide:!0,value:n.to,onChange:y=>o({to:y})});let g=s?.content.receivers?.[0]?.[a]===$t,b=y=>{p(y),o({[a]:ur(a,y)||(g?$t:void 0)})};return t(h,{children:[t(K,{label:i,name:a,wide:a==="url",masked:c&&!u.startsWith("${"),placeholder:m,hint:d===$t?r(`Leave empty to keep the stored value.
留空则保留已存储的值。`):void 0,value:u,onChange:b}),g&&!l&&!u&&t(He,{label:r(`Remove the stored value
移除已存储的值`),checked:!d,onChange:y=>o({[a]:y?void 0:$t})})]})}function pu({spec:e,change:n,stored:o}){let s=new Set([...o?.accepts??Object.keys(Us()),...e.on??[]]),a=ue(e.language,(i="en")=>i);return t(A,{title:r(`Events
事件`),children:t(xe,{title:r(`Events
事件`),children:[t("div",{class:"wide",children:t(He,{label:r(`Send only the events that jobs add
仅发送作业自行添加的事件`),checked:e.onlyAdded,onChange:i=>n({onlyAdded:i})})}),!e.onlyAdded&&t(Vt,{label:r(`Send a message when:
在以下情况发送消息：`),options:Object.entries(Us()).filter(([i])=>s.has(i)),value:e.on,onChange:i=>n({on:i})}),t(Ie,{label:r(`Language of the messages
消息语言`),name:"language",value:e.language??"en",options:{en:"English",zh:"中文"},onChange:i=>n({language:a(i)})})]})})}var fu=e=>t(h,{children:[t(C,{tone:"info",children:r(`If a job file defines this receiver, applying that file undoes the edit.
如果此接收方由作业文件定义，再次应用该文件会撤销本次修改。`)}),t(A,{title:r(`Destination
发送目标`),children:t(xe,{title:r(`Destination
发送目标`),children:[t(Dn,{...e}),lo(e.spec.kind).map(n=>t(uu,{...e,of:n},n.name))]})}),!e.spec.every&&t(pu,{...e})]}),co={name:"receiver",title:e=>r(`Edit receiver {name}
编辑接收方 {name}`,{name:e}),page:({namespace:e})=>S("/ui/receivers",{ns:e}),requires:({namespace:e,every:n,all_namespaces:o})=>n||o?{to:"administer"}:{to:"apply",namespace:e},blank:()=>({}),Fields:fu,toForm:e=>({...e,onlyAdded:!e.on?.length}),useResult:({on:e,onlyAdded:n})=>({finish:({onlyAdded:o,...s})=>o?{...s,on:[]}:s,incomplete:n||e?.length?"":r(`Choose at least one event, or send only the events that jobs add.
请至少选择一个事件，或选择仅发送作业自行添加的事件。`)}),hasSecrets:!0};f();f();function mo({from:e,to:n,name:o,yearly:s}){return[[e,n].filter(Boolean).map(i=>s?i?.slice(5):i).join(".."),o].filter(Boolean).join(" ")}var Ol=1972;function hu(e){let[,n="",o,s]=/^(\S+?)(?: ?\.\. ?(\S+))?(?:\s+(.*))?$/s.exec(e)??[];return/^\d\d-\d\d$/.test(n)?{from:`${Ol}-${n}`,to:o&&`${Ol+ +(o<n)}-${o}`,name:s,yearly:!0}:{from:n,to:o,name:s}}function Nl(e,n){let o=new Map(n.map(a=>[mo(a),a]));return e.split(`
`).map(a=>a.trim()).filter(Boolean).map(a=>o.get(a)??hu(a))}var Vs=({nth:e})=>!!e,jl=(e=[])=>e.flatMap(n=>Vs(n)?[]:mo(n)).join(`
`);function $l({value:e,onChange:n,...o}){let[s=[]]=_(e),[a,i]=_(jl(e)),l=ue(e,jl),c=s.filter(Vs),m=u=>{i(u);let p=s.filter(g=>!Vs(g));n(l([...c,...Nl(u,p)]))},d=[r(`One per line: 2030-10-03, 2030-10-01..2030-10-07, or 12-25 for every year. A name may follow.
每行一项：2030-10-03、2030-10-01..2030-10-07，或表示每年的 12-25。后面可以加上名称。`),c.length>0&&r(`Yearly rules that only the job file shows: {n}.
另有 {n} 条每年重复的规则，仅在作业文件中显示。`,{n:c.length})];return t(K,{...o,rows:4,hint:d.filter(Boolean).join(" "),value:a,onChange:m})}var El=["mon","tue","wed","thu","fri","sat","sun"],Fl=(e=["sat","sun"])=>El.filter(n=>e.includes(n));function gu(e){let{spec:n,change:o}=e,s=ue(n.weekend,Fl);return t(A,{title:r(`Working days and holidays
工作日和假日`),children:t(xe,{title:r(`Working days and holidays
工作日和假日`),children:[t(Dn,{...e}),t(K,{label:r(`Country
国家或地区`),name:"country",placeholder:"DE-BY",hint:r(`Optional. Its public holidays are days off.
可选。该国的法定假日为休息日。`),value:n.country,onChange:a=>o({country:a})}),t(Vt,{label:r(`Weekend
周末`),options:El.map((a,i)=>[a,ar(i)]),value:Fl(n.weekend),onChange:(a=[])=>o({weekend:s(a.length>0?a:["none"])})}),t($l,{label:r(`Holidays
假日`),name:"holidays",value:n.holidays,onChange:a=>o({holidays:a})}),t($l,{label:r(`Working days that override all days off
调休工作日（优先于所有休息日）`),name:"workdays",value:n.workdays,onChange:a=>o({workdays:a})})]})})}var Dl={name:"calendar",title:e=>e?r(`Edit calendar {name}
编辑日历 {name}`,{name:e}):r(`New calendar
新建日历`),page:e=>Bt(T({namespace:"",...e})),requires:({namespace:e})=>({to:"apply",namespace:e}),blank:()=>({namespace:ft()}),Fields:gu,useResult:({name:e})=>({finish:n=>n,incomplete:e?"":r(`Enter a name.
请输入名称。`)})};f();var bu=({spec:e,change:n,stored:o})=>t(A,{title:r(`Pool
资源池`),children:t(xe,{title:r(`Pool
资源池`),children:[t(K,{label:r(`Name
名称`),name:"name",readOnly:!!o,value:e.name,onChange:s=>n({name:s})}),t(sr,{label:r(`Limit
上限`),name:"limit",hint:r(`The number of units. A task takes one, unless it asks for more.
资源池的单位数。每个任务占用一个单位，除非它申请更多。`),value:e.limit,onChange:s=>n({limit:s})})]})}),Il={name:"pool",title:e=>e?r(`Edit pool {name}
编辑资源池 {name}`,{name:e}):r(`New pool
新建资源池`),page:({name:e})=>Jt(e),requires:()=>({to:"administer"}),blank:()=>({limit:1}),Fields:bu,useResult:({name:e,limit:n})=>({finish:o=>o,incomplete:e&&n?"":r(`Enter a name and a limit.
请输入名称和上限。`)})};f();f();var pr=()=>({keep:r(`Keep what has succeeded
保留已成功的部分`),again:r(`Run everything again
全部重新运行`),next_run:r(`The next run does the work
由下一次运行完成`)});f();f();f();var kt=({children:e})=>t(he,{children:[t(Vi,{}),e]}),ct=()=>({namespace:oo()||"*"}),In=()=>t(G,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:oo()||Oo(),required:!0}),Mn=({id:e})=>t("strong",{class:"name",title:e,children:t($e,{id:e})}),vt=(e,n)=>({title:r(`Actions
操作`),head:t(Vo,{children:r(`Actions
操作`)}),width:180,cell:o=>t("span",{class:"row-actions",children:[n?.(o),e(o).map(s=>t(E,{action:s},s.verb))]})});function yu(){let[e,n]=_("slack"),o={slack:"Slack",dingtalk:r(`DingTalk
钉钉`),feishu:r(`Feishu
飞书`),wecom:r(`WeCom
企业微信`),email:r(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(h,{children:[t(ce,{name:"kind",label:r(`Type
类型`),options:x.filter(s=>s.inDialog).map(({name:s})=>[s,o[s]??s]),value:e,onChange:s=>n(s.currentTarget.value)}),lo(e).map(({masked:s,...a})=>t(G,{...a,class:s?"masked":void 0,spellcheck:!1},`${e} ${a.name}`))]})}async function wu(e,n=B(e,"namespace").trim()){let[o,s]=[B(e,"name").trim().normalize(),B(e,"kind")],a=Object.fromEntries(lo(s).map(c=>[c.name,ur(c.name,B(e,c.name))])),i={namespace:n.normalize()||"default",name:o},l={jobs:[],receivers:[{...a,...i,kind:s}],edits:[{...i,kind:"receiver",revision:""}]};await I("PUT","/v1/jobs",l)}var fr=e=>({verb:r(`Add a receiver
添加接收方`),icon:"plus",body:t(h,{children:[t("p",{children:r(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(G,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(In,{}),t(yu,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:n=>wu(n,e)}]});f();function xt(e,n){let o={},s={...e.parked};for(let a of Object.keys(n)){let i=e[a]??s[a];[o[a],s[a]]=n[a]?[i,void 0]:[void 0,i]}return{...o,parked:s}}function Ml(e){let n=o=>({...o,parked:void 0});return{...n(e),params:e.params?.map(n),schedules:e.schedules?.map(n),tasks:e.tasks?.map(n)}}function hr(e,n=[]){let o=n.length+1;for(;n.some(({name:s})=>s===`${e}${o}`);)o++;return`${e}${o}`}function Jl({tasks:e=[],notify:n=[]},o=""){let s=JSON.stringify([e,n]);return s.includes(`tasks.${o}.output`)||s.includes(`tasks.${o}.body`)}var Ks=({parked:e},n)=>n??e?.timezone??"UTC";function Bl(e,n){let o=({timezone:s,parked:a})=>s||n?s:a?.timezone;return{...e,schedules:e.schedules?.map(s=>({...s,timezone:o(s)}))}}function Gs(e,n,o){let s=e.tasks?.[n]?.name,a=l=>l===s?o:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on&&[...new Set(l.depends_on.flatMap(c=>a(c)??e.tasks?.[n]?.depends_on??[]))],shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:o===void 0?Xe(i,n):it(i,n,{name:o}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>o!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}var ku={exec:{process:!0},shell:{process:!0,script:!0},podman:{process:!0,image:!0},http:{request:!0},"xxl-job":{handler:!0}},Kt=e=>ku[e||"exec"]??{};function ql(e,n,o){let{process:s,script:a,image:i,request:l,handler:c}=Kt(n),m=xt(e,{command:s,args:s&&!a,env:s,user:s,shell:a,script_references:a,http:l,handler:c,container:i,...(e.shards??e.parked?.shards)?.per_executor&&{shards:c&&!(e.handler??e.parked?.handler)?.routing}});return s&&m.command===void 0&&(m.user??=o),l&&(m.http??={url:""}),c&&(m.handler??={app:"",name:""}),i&&(m.container??={image:""}),{...m,driver:n}}var uo=({handler:e,shards:n})=>n?.per_executor?"broadcast":e?.routing||"round_robin";function zl(e,n){let o=n==="broadcast",s={...e.handler,routing:o?void 0:n};if(!o&&!e.shards?.per_executor)return{handler:s};let a=e.shards&&{...e.shards,per_executor:void 0},i=xt({...e,shards:a},{shards:o});return{...i,handler:s,shards:o?{...i.shards,per_executor:!0}:void 0}}function Wl({name:e,driver:n,command:o,http:s,container:a,handler:i}){return i?!e||!i.app||!i.name:!e||!(Kt(n).process&&!a?o:s?.url??a?.image??!0)}function Hl(e,n){let o=new Set(n?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>Kt(a).script&&i?.includes(`
`)&&!o.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}function Qs({operator:e="=",value:n="",values:o=[]}){if(e!=="="&&e!=="in")return;let s=e==="in"?o:[n];return s.every(a=>Ut(a)[0]===a)?s:void 0}function Zs(e){let n=Ut(e);return n.length===1?{operator:void 0,value:n[0],values:void 0}:{operator:"in",value:void 0,values:n}}var Ul=({overlap_by:e=[],schedules:n=[]},o="")=>e.includes(o)||n.some(({params:s={}})=>Object.hasOwn(s,o));function gr({add:e=[],mute:n=[]},o,s){return e.includes(s)||o.includes(s)&&!n.includes(s)&&!n.includes("all")}function Vl(e=[],n,o,s,a){let i=e.find(m=>m.name===n)??{name:n},l={...i,add:so(i.add,s,!1),mute:so(i.mute,s,!1)};return gr(l,o,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(m=>m===i?l:m):[...e,l]).filter(({add:m,mute:d,after_failures:u})=>!!m?.length||!!d?.length||!!u)}function Kl({spec:e,change:n,problemsOf:o}){let s=R(S("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a=Hs(),i=ue(e.receivers,(c=[])=>s.data?.items.map(({spec:{name:m,on:d=[]}})=>{let u=c.find(p=>p.name===m)??{};return Object.keys(a).map(p=>gr(u,d,p))})),l=({items:c})=>{let m=c.filter(d=>!d.spec.every);return m.length===0?t(V,{children:r(`This namespace has no receivers.
此命名空间没有接收方。`)}):m.map(({spec:{name:d,kind:u,on:p=[]},accepts:g})=>{let b=Object.entries(a).filter(([k])=>g?.includes(k)??!0),y=e.receivers?.findIndex(k=>k.name===d)??-1;return t(xe,{title:d,problems:o(`receiver ${y}`),children:t(Ws,{label:r(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:d,kind:u}),children:b.map(([k,w])=>t(He,{label:w,checked:gr(e.receivers?.[y]??{},p,k),onChange:L=>n({receivers:i(Vl(e.receivers,d,p,k,L))})},k))})},d)})};return t(A,{title:r(`Alerts
告警`),actions:t(E,{action:fr(e.namespace)}),children:t(X,{of:s,children:l})})}f();function Xs(e,n){return typeof e=="string"?n(e):Array.isArray(e)?e.map(o=>Xs(o,n)):wt(e)?Object.fromEntries(Object.entries(e).map(([o,s])=>[o,Xs(s,n)])):e}function Gl(e,n,o){let s=(a,i)=>{let l=n[Number(i)];if(!l)return a;let c=o.findIndex(({source:m})=>m===l.source);return`\${expr.${c>=0?c:o.push(l)-1}}`};return Xs({...e,exprs:void 0},a=>a.replace(/(?<!\$)\$\{expr\.(\d+)\}/g,s))}function Ql(e,n,o){let s=[],a=m=>({...m,tasks:m.tasks?.map(d=>Gl(d,d.exprs??[],s))}),{merged:i,overlaps:l}=rr(a(e),a(n),a(o)),c=i.tasks?.map(m=>{let d=[];return{...Gl(m,s,d),exprs:d.length>0?d:void 0}});return{merged:{...i,tasks:c},overlaps:l}}f();function vu(e=""){if(/^\w+$/.test(e))return r(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function xu({param:e,fixed:n,change:o}){let s={string:r(`Text
文本`),number:r(`Number
数字`),bool:r(`True or false
布尔值`)},a=ue(e.type,(c="string")=>c),i=ue({required:e.required,default:e.default},c=>[!!c.required,c.default??""]),l=c=>{let m=xt(e,{default:!c});o({...m,...i({required:c,default:c?void 0:m.default??""})})};return t(h,{children:[t(K,{label:r(`Parameter name
参数名称`),name:"param",value:e.name,readOnly:n,hint:n?r(`A schedule or overlap_by uses it, so it can only be renamed as HCL.
计划或 overlap_by 使用了此参数，只能在 HCL 中重命名。`):vu(e.name),onChange:c=>o({name:c})}),t(Ie,{label:r(`Type
类型`),name:"type",value:e.type??"string",options:s,onChange:c=>o({type:a(c)})}),!e.required&&t(K,{label:r(`Default value
默认值`),name:"default",value:e.default,onChange:c=>o({default:c})}),t(K,{label:r(`Description
描述`),name:"param-description",wide:!0,value:e.description,onChange:c=>o({description:c})}),t(He,{label:r(`Required
必填`),checked:e.required,onChange:l}),t(He,{label:r(`Sensitive: seal and mask its value
敏感：加密并遮盖其值`),checked:e.sensitive,onChange:c=>o({sensitive:c||void 0})})]})}function Zl({spec:e,change:n,problemsOf:o}){let{params:s=[]}=e,a=()=>n({params:[...s,{name:hr("param",s),default:""}]});return t(A,{title:r(`Parameters
参数`),actions:t("button",{onClick:a,children:r(`Add a parameter
添加参数`)}),children:[s.length===0&&t(V,{children:r(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),s.map((i,l)=>{let c=Ul(e,i.name)&&s.filter(({name:m})=>m===i.name).length===1;return t(xe,{title:`${r(`Parameter
参数`)} ${l+1}`,problems:o(`param ${l}`),onRemove:c?void 0:()=>n({params:Xe(s,l)},!0),children:t(xu,{param:i,fixed:c,change:m=>n({params:it(s,l,m)})})},l)})]})}f();var un="label.",Xl=({id:e,of:n})=>t("datalist",{id:e,children:[...new Set(n)].sort().map(o=>t("option",{value:o},o))});function Tu({rule:e,change:n}){let o=Ao(),s=R("/v1/nodes?per_page=1000").data?.items??[],a=Qs(e),[i,l]=_(a?.join(", ")??""),{attribute:c=""}=e,m=c.startsWith(un)?c.slice(un.length):void 0,[d,u]=_(m??""),p=ue({operator:e.operator,value:e.value,values:e.values},Qs);if(!a||m===void 0&&c!=="name")return t("p",{class:"wide",children:[t("code",{children:`${c} ${e.operator??"="} ${JSON.stringify(e.values??e.value??"")}`})," ",t("span",{class:"muted",children:r(`This rule can only be edited as HCL.
此规则只能以 HCL 编辑。`)})]});let g=y=>{l(y),n(p(Zs(y)))},b=y=>{u(y.trim()),n({attribute:un+y.trim()})};return t(h,{children:[t(Ie,{label:r(`Choose nodes by
节点选择方式`),name:"node-attribute",value:m===void 0?"name":un,options:{name:r(`Name
名称`),[un]:r(`Label
标签`)},onChange:y=>n({attribute:y===un?un+d:y})}),m!==void 0&&t(K,{label:r(`Label key
标签的键`),name:"node-label",list:`${o}-keys`,value:m,error:m?void 0:r(`Required
必填`),onChange:b}),t(K,{label:m===void 0?r(`Node names
节点名称`):r(`Label values
标签的值`),name:"node-values",list:`${o}-values`,value:i,hint:r(`One or more, separated by commas.
可填写多个，用逗号分隔。`),error:a.length>0?void 0:r(`Required
必填`),onChange:g}),t(Xl,{id:`${o}-keys`,of:s.flatMap(({labels:y})=>Object.keys(y??{}))}),t(Xl,{id:`${o}-values`,of:s.flatMap(({name:y,labels:k})=>m===void 0?y:k?.[m]??[])})]})}function Yl({spec:{constraints:e=[],workspace:n},change:o,problemsOf:s}){let a=()=>o({constraints:[...e,{attribute:"name",...Zs("")}]});return t(A,{title:r(`Nodes and workspace
节点与工作区`),actions:t("button",{onClick:a,children:r(`Add a node rule
添加节点规则`)}),children:[t("p",{class:"item muted",children:t("span",{class:"wide",children:e.length>0?r(`Each task runs on a node that meets all these rules.
每个任务都在满足以下全部规则的节点上运行。`):r(`Add a rule to choose nodes by name or label.
添加规则即可按名称或标签选择节点。`)})}),e.map((i,l)=>t(xe,{title:`${r(`Node rule
节点规则`)} ${l+1}`,problems:s(`constraint ${l}`),onRemove:()=>o({constraints:Xe(e,l)}),children:t(Tu,{rule:i,change:c=>o({constraints:it(e,l,c)})},e.length)},l)),t(xe,{title:r(`Workspace
工作区`),children:t("div",{class:"field wide",children:[t(He,{label:r(`Share a workspace between the tasks
任务之间共享工作区`),checked:n,onChange:i=>o({workspace:i||void 0})}),t("small",{children:r(`Each run gets an empty working directory on one node. Its tasks must run as the same user.
每次运行会在一个节点上获得一个空的工作目录，各任务必须以同一用户运行。`)})]})})]})}f();f();var br=["MON","TUE","WED","THU","FRI","SAT","SUN"],Cu=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function Ys({cron:e="",every:n,at:o}){let[s,a="0",i="9",l="*",c="*"]=Cu.exec(e)??[],m={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:c==="*"?br.slice(0,5):c.split(","),day:l==="*"?"1":l};return n||o?{...m,repeat:n?"interval":"at"}:!s||l!=="*"&&c!=="*"?{...m,repeat:"cron"}:{...m,repeat:c!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function ea(e,{time:n,days:o,day:s}){let[a=0,i=0]=n.split(":").map(Number),l=e==="monthly"?s:"*",c=e==="weekly"?br.filter(m=>o.includes(m)).join():"*";return n&&l&&c?`${i} ${a} ${l} * ${c}`:""}var _u=["UTC",...Intl.supportedValuesOf("timeZone")],ta=()=>({cron:"0 9 * * *",parked:{timezone:Intl.DateTimeFormat().resolvedOptions().timeZone}});function na({timezone:e,namespace:n=""},o){let{data:s,error:a}=R(o?null:S("/v1/defaults",{per_page:1e3}));if(o)return{zone:e??o.default_timezone,unknown:""};let i=s?.items.find(l=>l.namespace===(n||"default"));return{zone:e??i?.timezone,unknown:s?"":a?.message??r(`Loading…
加载中…`)}}var ec=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function Ru({spec:e,schedule:n,zone:o}){let{cron:s}=n,a={expr:s,tz:o,n:3,lang:fe.value,job:e.name,namespace:e.namespace},{data:i}=R(s?S("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[i&&t("strong",{children:`${i.words} (${i.timezone})`}),ec(n)&&r(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!ec(n)&&i?.times.map(({time:l})=>t("span",{class:"ticking",children:Ki(Date.parse(l),vn(i.timezone))},l))]})}function Su({schedule:e,zone:n,change:o}){let[{repeat:s,...a},i]=_(()=>Ys(e)),l=ue(e.cron,d=>{let u=Ys({cron:d});return u.repeat==="cron"?d:ea(u.repeat,u)}),c=(d,u=s)=>{i({...a,...d,repeat:u});let[p,g]=[u==="interval",u==="at"],b=xt(e,{every:p,from:p,at:g,day_match:!p&&!g}),y=s==="cron"?e.cron:e.parked?.cron,w=p||g?void 0:u==="cron"?y??e.cron??"":l(ea(u,{...a,...d}));o({...b,cron:w,every:p?b.every??"1h":void 0,parked:{...b.parked,cron:y}})},m={daily:r(`Every day
每天`),weekly:r(`Every week
每周`),monthly:r(`Every month
每月`),interval:r(`At an interval
按固定间隔`),cron:r(`Cron expression
Cron 表达式`),...(e.at??e.parked?.at)&&{at:r(`At fixed times
在指定时间`)}};return t(h,{children:[t(Ie,{label:r(`Repeat
重复`),name:"repeat",value:s,options:m,onChange:d=>c({},d)}),s==="monthly"&&t(K,{label:r(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:d=>c({day:d})}),["daily","weekly","monthly"].includes(s)&&t(K,{label:r(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:d=>c({time:d})}),s==="interval"&&t(dn,{label:r(`Interval
间隔`),name:"every",value:e.every,onChange:d=>o({every:d})}),s==="cron"&&t(K,{label:r(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:d=>o({cron:d})}),t(K,{label:r(`Time zone
时区`),name:"timezone",list:"zones",placeholder:n,value:e.timezone,onChange:d=>o({timezone:d||void 0})}),s==="weekly"&&t(Vt,{label:r(`Days of the week
星期`),options:br.map((d,u)=>[d,ar(u)]),value:a.days,onChange:(d=[])=>c({days:d})})]})}function tc({spec:e,change:n,problemsOf:o,inherited:s}){let{schedules:a=[]}=e,i=t("button",{onClick:()=>n({schedules:[...a,ta()]}),children:r(`Add a schedule
添加计划`)});return t(A,{title:r(`Schedule
计划`),actions:i,children:[a.length===0&&t(V,{children:r(`The job has no schedule.
此作业没有计划。`)}),a.map((l,c)=>t(xe,{title:`${r(`Schedule
计划`)} ${c+1}`,problems:o(`schedule ${c}`),onRemove:()=>n({schedules:Xe(a,c)},!0),children:[t(Su,{schedule:l,zone:Ks(l,s),change:m=>n({schedules:it(a,c,m)})}),l.params&&t("div",{class:"wide",children:[r(`Parameters
参数`)," ",t(gt,{of:l.params})]}),l.cron&&t(Ru,{spec:e,schedule:l,zone:l.timezone??Ks(l,s)})]},c)),t("datalist",{id:"zones",children:_u.map(l=>t("option",{value:l},l))})]})}f();f();f();f();var oa=200,Pu=2e3;function ge(e,n,o,s="page"){let a=S(e,{...n,page_token:v(s)}),[i,l]=_({list:a,row:0}),c=Math.max(i.list===a?i.row:0,Ae("row")),m=Math.min((Math.floor((c+oa/2)/oa)+1)*oa,Pu),d=S(e,{...n,page_token:v(s),per_page:m}),u=R(d,o),p=ne(a);p.current=a;let g=Ct((b,y)=>{let k=p.current;l(w=>w.list===k&&y<=w.row?w:{list:k,row:y})},[]);return{...u,address:d,rows:u.data?.items??(u.error&&[]),outdated:Os(u.of)!==Os(d),onRange:g,pageParam:s}}function Au({list:{data:e}}){if(!e)return null;let n=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:n?r(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):r(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),v("page")&&t("a",{href:F({page:null,row:null}),children:r(`Newest
最新`)}),n&&t("a",{href:F({page:n,row:null}),children:r(`Older
更早`)})]})}function nc({data:e,error:n},o){return!n&&(e?.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):o)}function Me({list:e,empty:n,...o}){let s=e.data?.next_page_token;return t(h,{children:[t(de,{of:e}),t(ve,{of:e.data}),t(q,{...o,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:nc(e,n)}),(s??v(e.pageParam))&&t("div",{class:"card-foot",children:[v(e.pageParam)&&t("a",{href:F({[e.pageParam]:null}),children:r(`First page
第一页`)}),s&&t("a",{href:F({[e.pageParam]:s}),children:r(`Next page
下一页`)})]})]})}function Jn({list:e,empty:n,...o}){return t(h,{children:[t(de,{of:e}),t(ve,{of:e.data}),t(q,{...o,main:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:nc(e,n)}),t(Au,{list:e})]})}function yr({namespace:e,name:n}){let o=T({namespace:e,name:n});return t("a",{class:"name",href:S("/ui/executors",{ns:e,app:n}),title:o,children:t($e,{id:o})})}var Lu=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The app's executors can no longer register. An app cannot be deleted while a job or a run calls it.
该应用的执行器将无法再注册。仍被作业或运行调用的应用不能删除。`)}),targets:[{name:U(T(e)),requires:{to:"administer"},perform:()=>I("DELETE",S(`/v1/executor-apps/${encodeURIComponent(e.name)}`,{namespace:e.namespace}))}]});function Ou({app:e}){return e.token_missing?t(O,{state:"missing",children:r(`token missing
缺少令牌`)}):e.executors>0?t(O,{state:"ok"}):t(O,{state:"degraded",children:r(`no executor
没有执行器`)})}var Nu=()=>[{title:r(`App
应用`),cell:e=>t(yr,{...e})},{title:r(`State
状态`),width:150,cell:e=>t(Ou,{app:e})},{title:r(`Executors
执行器`),width:100,cell:e=>N(e.executors)},{title:r(`Running
运行中`),width:90,show:"minor",cell:e=>N(e.running)},{title:r(`Networks
网段`),show:"minor",cell:e=>t(J,{text:e.networks.join(", ")})},{title:r(`Token secret
令牌所在的机密`),show:"minor",cell:e=>t(J,{text:e.token_secret})},{...vt(e=>[Lu(e)]),width:90}],ju=()=>[{title:r(`Address
地址`),cell:({address:e})=>t(J,{text:e})},{title:r(`Running
运行中`),width:90,cell:({running:e})=>N(e)},{title:r(`App
应用`),cell:({namespace:e,app:n})=>t(yr,{namespace:e,name:n})},{title:r(`Registered
注册时间`),width:_e,cell:e=>t(P,{at:e.registered_at})}];function $u(){return t(V,{children:[t("p",{children:r(`There are no executor apps. To connect an application:
没有执行器应用。接入应用的步骤：`)}),t("p",{children:r(`1. Set xxl_job_listen on the servers, and store the app's access token as a secret.
1. 在服务器上设置 xxl_job_listen，并将应用的访问令牌保存为机密。`)}),t("p",{children:r(`2. As an admin, apply a job file with an executor_app block.
2. 以管理员身份应用包含 executor_app 块的作业文件。`)}),t("p",{children:r(`3. Set the application's XXL-JOB admin address and token, and restart it.
3. 修改应用的 XXL-JOB 调度中心地址和令牌，然后重启应用。`)})]})}function Fu(){let e={on:["audit"],every:3e3},n=ge("/v1/executor-apps",ct(),e),o=ge("/v1/executors",{...ct(),app:v("app")},e,"executors"),s=v("app")&&!n.data?.next_page_token&&n.rows?.filter(({name:a})=>a===v("app"));return t(M,{title:r(`Executors
执行器`),children:[t("p",{class:"description",children:r(`Executors are instances of your applications. They run the handlers of xxl-job tasks.
执行器是应用的实例，负责运行 xxl-job 任务的处理器（JobHandler）。`)}),t(kt,{children:t(De,{name:"app",label:r(`App
应用`)})}),n.data?.items.length===0&&!v("page")?t($u,{}):t(h,{children:[t(Me,{label:r(`Executor apps
执行器应用`),list:s?{...n,rows:s}:n,columns:Nu(),keyOf:T,empty:r(`No app matches the filter.
没有符合条件的应用。`)}),t(A,{title:r(`Registered executors
已注册的执行器`),children:t(Me,{label:r(`Registered executors
已注册的执行器`),list:o,columns:ju(),keyOf:({namespace:a,app:i,address:l})=>`${a}/${i} ${l}`,empty:r(`No executor is registered. If a server refused one, its log has the reason.
没有已注册的执行器。如果注册被拒绝，服务器的日志中有原因。`)})})]})]})}var ra=()=>({round_robin:r(`Round robin
轮询`),failover:r(`Failover
故障转移`),least_busy:r(`Least busy
最空闲`),consistent_hash:r(`Consistent hash
一致性哈希`),broadcast:r(`Broadcast
分片广播`)});function oc({job:{namespace:e,spec:n}}){let o=n?.tasks.flatMap(s=>s.handler?{...s.handler,task:s.name,routing:uo(s)}:[]);return o?.length?t(q,{label:r(`Handler
处理器`),rows:o,columns:[{title:r(`Task
任务`),show:"minor",cell:({task:s})=>t(J,{text:s})},{title:r(`Handler
处理器`),cell:({name:s})=>t(J,{text:s})},{title:r(`App
应用`),cell:({app:s})=>t(yr,{namespace:e,name:s})},{title:r(`Parameters
参数`),cell:({params:s})=>s?t("code",{title:s,children:s}):t(Ce,{})},{title:r(`Routing
路由策略`),width:150,cell:({routing:s})=>ra()[s]??s}],keyOf:({task:s})=>s,empty:""}):null}f();f();f();var sa=/^([\s("[{]|[!-]?\w+[\s.(]|(params|tasks|secrets)\[")/,Eu=e=>/^[-\w/\P{ASCII}]+(\.[-\w/\P{ASCII}]+)*$/u.test(e)&&new TextEncoder().encode(e).length<=256;function Du(e,n){let o=["{"];for(let s=n;s<e.length;s++){let a=e.charAt(s);if(o.at(-1)!=='"'){if((a==="{"||a==='"')&&o.push(a),a==="}"&&o.pop(),o.length===0)return s}else a==='"'?o.pop():a==="\\"?s++:a==="{"&&e[s-1]==="$"&&e[s-2]!=="$"&&o.push(a)}return-1}function aa(e,n,o=[]){let s="";for(let a=e;;){let i=a.search(/(?<!\$)\$\{/);if(i<0)return s+a;if(s+=a.slice(0,i),a=a.slice(i+2),n&&!sa.test(a)){s+="$${";continue}let l=Du(a,0);if(l<0)return;s+=`\${${Iu(a.slice(0,l).trim(),o)}}`,a=a.slice(l+1)}}function Iu(e,n){let o=n.findIndex(s=>s.source===e);return o>=0?`expr.${o}`:Eu(e)?e:`expr.${n.push({source:e})-1}`}function Mu(e,n,o=[]){return e.split(/((?<!\$)\$\$\{|(?<!\$)\$\{[^}]*\})/).reduceRight((s,a,i)=>{if(i%2===0)return a+s;if(a==="$${")return(n&&!sa.test(s)?"${":a)+s;let l=o[Number(/^\$\{expr\.(\d+)\}$/.exec(a)?.[1])]?.source??a.slice(2,-1);return`\${${n&&!sa.test(l)?" ":""}${l}}${s}`},"")}function rc(e,n){let{command:o,args:s,env:a,http:i,container:l,handler:c}=e,m=d=>d&&n(d,!1);return{...e,command:o&&n(o,!!Kt(e.driver).script),args:s?.map(d=>n(d,!1)),env:a&&Object.fromEntries(Object.entries(a).map(([d,u])=>[d,n(u,!1)])),http:i&&{...i,url:m(i.url),body:m(i.body)},container:l&&{...l,image:m(l.image)},handler:c&&{...c,params:m(c.params)}}}var ia=e=>({...e,tasks:e.tasks?.map(n=>rc(n,(o,s)=>Mu(o,s,n.exprs)))});function sc(e){let n=e.tasks?.map(o=>{let s=[...o.exprs??[]],a=rc(o,(i,l)=>aa(i,l,s)??i);return s.length>0?{...a,exprs:s}:a});return{...e,tasks:n}}function Tt({script:e=!1,error:n,...o}){let s=aa(o.value??"",e)===void 0;return t(K,{...o,error:s?r("Close the reference with }, or write $${ for the characters themselves.\n请用 } 结束引用；如需这些字符本身，请写 $${。"):n})}var ac=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function Ju([e,n],o){let s=/^\$\{secrets\.([^}]+)\}$/.exec(n)?.[1];return{name:e,value:s??n,secret:s!==void 0,key:o}}function ic({task:e,change:n}){let[o,s]=_(()=>Object.entries(e.env??{}).map(Ju)),a=ue(e.env,(c={})=>c),i=c=>{s(c);let m=c.filter(({name:u,value:p,secret:g})=>u&&(!g||ac.test(p))),d=Object.fromEntries(m.map(({name:u,value:p,secret:g})=>[u,g?`\${secrets.${p}}`:p]));n({env:a(d)})},l=()=>s([...o,{name:"",value:"",secret:!1,key:(o.at(-1)?.key??0)+1}]);return t(h,{children:[o.map(({name:c,value:m,secret:d,key:u},p)=>{let g=w=>i(it(o,p,w)),b=d?K:Tt,y=c?o.slice(0,p).some(w=>w.name===c):m!=="",k=d&&c!==""&&!ac.test(m);return t("div",{class:"wide row",children:[t(K,{label:r(`Variable
变量`),name:"env",value:c,error:y?r(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:w=>g({name:w})}),t(b,{label:d?r(`Name of the secret
机密名称`):r(`Value
值`),name:"env-value",value:m,error:k?r(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:w=>g({value:w})}),t(He,{label:r(`From a secret
取自机密`),checked:d,onChange:w=>g({secret:w})}),t("button",{class:"link",onClick:()=>i(Xe(o,p)),children:r(`Remove
移除`)})]},u)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:l,children:r(`Add an environment variable
添加环境变量`)})})]})}var cc=()=>ot.value?.as?.[0],la=e=>({name:e,driver:"shell",user:cc()}),wr=({driver:e})=>Kt(e).process;function Bu({task:{args:e=[]},change:n}){return t(h,{children:[e.map((o,s)=>t("div",{class:"wide row",children:[t(Tt,{label:r(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:o,onChange:a=>n({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>n({args:Xe(e,s)},!0),children:r(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>n({args:[...e,""]}),children:r(`Add an argument
添加命令行参数`)})})]})}function qu({task:e,change:n}){let{handler:o,shards:s}=e,a=m=>n({handler:{...o,...m}}),i=ra(),l=ue(o?.routing,m=>uo({handler:{routing:m}})),c=m=>{let d=zl(e,m);n(m==="broadcast"?d:{...d,handler:{...d.handler,routing:l(m)}})};return s&&!s.per_executor&&delete i.broadcast,t(h,{children:[t(K,{label:r(`App
应用`),name:"app",value:o?.app,onChange:m=>a({app:m})}),t(K,{label:r(`Handler
处理器`),name:"handler",value:o?.name,onChange:m=>a({name:m})}),t(Ie,{label:r(`Routing
路由策略`),name:"routing",value:uo(e),options:i,onChange:c}),t(Tt,{label:r(`Parameters
参数`),name:"params",rows:2,value:o?.params,onChange:m=>a({params:m})})]})}var kr=["bash -euo pipefail","bash -euo pipefail -O checkjobs -O inherit_errexit","#! line"],lc=(e="")=>kr.includes(e)?"":e;function zu({task:e,change:n}){let[o,s]=_(lc(e.shell)),a=ue(e.shell,lc),i=c=>{s(c),n({shell:a(c||void 0)})},l=c=>{let m=(c??"").split("&").length>(e.command??"").split("&").length;n({command:c,shell:m&&e.shell===kr[0]?kr[1]:e.shell})};return t(h,{children:[t(K,{label:r(`Shell
解释器`),name:"shell",placeholder:kr[0],value:o,onChange:i}),t(Tt,{script:!0,label:r(`Script
脚本`),name:"command",rows:3,value:e.command,onChange:c=>l(c)})]})}function Wu({task:e,change:n}){let{http:o,container:s}=e;if(o){let a=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(i=>[i,i]));return t(h,{children:[t(Ie,{label:r(`Method
请求方法`),name:"method",value:o.method??"",options:{"":r(`Default
默认`),...a},onChange:i=>n({http:{...o,method:i||void 0}})}),t(Tt,{label:"URL",name:"url",wide:!0,value:o.url,onChange:i=>n({http:{...o,url:i}})}),t(Tt,{label:r(`Request body
请求体`),name:"body",rows:2,value:o.body,onChange:i=>n({http:{...o,body:i}})}),t(K,{label:r(`Expected response
预期响应`),name:"expected-body",wide:!0,hint:r(`Optional. A regular expression that must match a part of the response's body.
可选。响应正文中必须有内容匹配此正则表达式。`),value:o.expected_body,onChange:i=>n({http:{...o,expected_body:i||void 0}})})]})}return e.handler?t(qu,{task:e,change:n}):Kt(e.driver).script?t(zu,{task:e,change:n}):wr(e)?t(h,{children:[s&&t(Tt,{label:r(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:a=>n({container:{...s,image:a}})}),t(Tt,{name:"command",value:e.command,onChange:a=>n({command:a}),label:r(`Program
程序`),wide:!0}),t(Bu,{task:e,change:n})]}):t("p",{class:"wide muted",children:r(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function Hu({task:e,change:n}){let{retry:o}=e,s=a=>{let i=xt(e,{retry:a!==void 0});n(a===void 0?i:{...i,retry:{...i.retry,attempts:a}})};return t(h,{children:[t(dn,{label:r(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>n({timeout:a})}),t(sr,{label:r(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",value:o?.attempts,onChange:s}),(o?.attempts??0)>1&&t(dn,{label:r(`Wait before the first retry
首次重试前等待`),name:"backoff",value:o?.backoff,onChange:a=>n({retry:{...o,backoff:a}})})]})}function Uu({spec:e,change:n,at:o}){let[s,a]=_(e.tasks?.[o]?.name??""),i=u=>u!==""&&!e.tasks?.some((p,g)=>g!==o&&p.name===u),l=u=>{a(u),i(u)&&n(Gs(e,o,u))},[c]=_(Jl(e,s)),m=s===e.tasks?.[o]?.name?void 0:r(`Each task needs its own name.
任务名称不能为空或重复。`),d=c?r(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):m;return t(K,{label:r(`Task name
任务名称`),name:"task",value:s,readOnly:c,hint:d,error:m,onChange:l})}var Vu=["${params.NAME}","${run.id}","${shard.index}","${tasks.NAME.output}",'${secret("NAME")}'],Ku=()=>t("p",{class:"references muted",children:[r(`Commands, arguments, URLs and values can contain references, as in HCL:
命令、参数、URL 和值中可以使用引用，写法与 HCL 相同：`)," ",t("code",{children:Vu.join(" ")}),t("br",{}),r("Write $${ for a literal ${. In a script, shell variables such as $HOME need no escape, even with braces.\n如需字面的 ${，请写 $${。在脚本中，$HOME 等 shell 变量即使带花括号也无需转义。")]});function mc({spec:e,change:n,problemsOf:o}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:c=""})=>c);n({tasks:[...s,{...la(hr("task",s)),depends_on:l}]})},i={shell:r(`Shell script
Shell 脚本`),exec:r(`Program
程序`),http:r(`HTTP request
HTTP 请求`),podman:r(`Container
容器`),"xxl-job":r(`XXL-JOB handler
XXL-JOB 处理器`)};return t(A,{title:r(`Tasks
任务`),actions:t("button",{onClick:a,children:r(`Add a task
添加任务`)}),children:[t(Ku,{}),s.map((l,c)=>{let m=(p,g)=>n({tasks:it(s,c,p)},g),d=s.length>1?()=>n(Gs(e,c),!0):void 0,u=l.driver||"exec";return t(xe,{title:`${r(`Task
任务`)} ${c+1}`,problems:o(`task ${c}`),onRemove:d,children:[t(Uu,{spec:e,change:n,at:c}),t(Ie,{label:r(`Type
类型`),name:"driver",value:u,options:u in i?i:{},onChange:p=>m(ql(l,p,cc()))}),wr(l)&&t(K,{label:r(`Run as user
运行用户`),name:"user",value:l.user,onChange:p=>m({user:p})}),t(Wu,{task:l,change:m},u),u==="approval"&&t(h,{children:[t(En,{label:r(`Approvers
审批人`),name:"approvers",wide:!0,placeholder:"group:release-managers, oidc:ada@example.com",hint:r(`Separated by commas. Leave empty to let every operator decide.
用逗号分隔。留空则任何操作员都可以决定。`),value:l.approvers,onChange:p=>m({approvers:p})}),t(He,{label:r(`Whoever requested the run cannot approve it.
请求此运行的人不能批准它。`),checked:l.exclude_starter,onChange:p=>m({exclude_starter:p||void 0})})]}),wr(l)&&t(ic,{task:l,change:m}),s.length>1&&t(Vt,{label:r(`Starts after
在这些任务之后启动`),options:Xe(s,c).map(({name:p=""})=>[p,p]),value:l.depends_on,onChange:p=>m({depends_on:p})}),(wr(l)||(l.http??l.handler))&&t(Hu,{task:l,change:m})]},c)})]})}var Gu=50,Qu=({tasks:e=[]})=>e.length<=Gu&&e.every(({shards:n})=>n?.range?.every(Number.isSafeInteger)??!0);function Zu(e){let{spec:n,change:o,problemsOf:s}=e,a={"":r(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:r(`Skip the new run
跳过新的运行`),queue:r(`Start the new run afterwards
等它结束后再运行`),replace:r(`Stop the earlier run
停止上次运行`),allow:r(`Run both
同时运行`)};return t(A,{title:r(`Job
作业`),children:t(xe,{title:r(`Job
作业`),problems:s("job"),children:[t(Dn,{...e}),t(K,{value:n.description,label:r(`Description
描述`),name:"description",wide:!0,onChange:i=>o({description:i})}),t(Ie,{label:r(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:n.overlap??"",options:a,onChange:i=>o({overlap:i||void 0})}),t(Ie,{label:r(`Making up a failure (make_up)
失败后的补跑方式（make_up）`),name:"make_up",value:n.make_up??"",options:{"":r(`Default: ask if in doubt
默认：有疑问时询问`),...pr()},onChange:i=>o({make_up:i||void 0})}),t(dn,{label:r(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:n.timeout,onChange:i=>o({timeout:i})}),t(En,{label:r(`Shared with namespaces
共享给命名空间`),name:"shared_with",hint:r(`Their jobs may follow this job or wait for it.
这些命名空间的作业可以跟随或等待此作业。`),value:n.shared_with,onChange:i=>o({shared_with:i})})]})})}var dc=({after:e=[],schedules:n=[]})=>e.length>(n.length>0?0:1);function Xu({spec:e,change:n,inherited:o}){if(!e.after?.length)return null;let s={"":dc(e)?r(`Choose one
请选择`):r(`Default: after every success
默认：每次成功之后`),same_day:r(`Once for each day on which all have succeeded
同一天全部成功后运行一次`),all:r(`When each has succeeded since the last run
自上次运行以来全部成功后`),any:r(`After every success
每次成功之后`)},a=i=>n({...xt(e,{after_timezone:i==="same_day"}),after_when:i||void 0});return t(A,{title:`${r(`Runs after
上游作业`)} ${e.after.join(", ")}`,children:t(xe,{title:r(`Runs after
上游作业`),problems:[],children:[t(Ie,{label:r(`Start a run
启动条件`),name:"after_when",value:e.after_when??"",options:s,onChange:a}),t(K,{label:r(`Time zone
时区`),name:"job-timezone",list:"zones",placeholder:o??(e.schedules?.length?void 0:r(`Inherited from the upstream run
继承自上游运行`)),value:e.timezone,onChange:i=>n({timezone:i||void 0})})]})})}function Yu(e){let n=na(e.spec,e.stored).zone;return t(h,{children:[t(Zu,{...e}),t(Xu,{...e,inherited:n}),t(tc,{...e,inherited:n}),t(mc,{...e}),t(Yl,{...e}),t(Zl,{...e}),t(Kl,{...e})]})}function ep(e){return dc(e)&&!e.after_when?r(`Choose which successes of the upstream jobs start a run.
请选择上游作业的哪些成功会启动运行。`):!e.name||(e.tasks?.some(Wl)??!0)?r(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""}var uc={name:"job",title:e=>e?r(`Edit {job}
编辑 {job}`,{job:e}):r(`New job
新建作业`),page:e=>Ne(T({namespace:"",...e})),requires:({namespace:e})=>({to:"apply",namespace:e}),blank:()=>({namespace:ft(),schedules:[ta()],tasks:[la("main")]}),Fields:Yu,toForm:ia,useResult(e,n){let{zone:o,unknown:s}=na(e,n);return{finish:(a,i)=>sc(Ml(Bl(Hl(a,i&&ia(i)),o))),incomplete:ep(e)||s}},fits:Qu,merge:Ql};f();var ca=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function pc({job:e,form:n}){let o=e?Q(e,"/versions"):null,{data:s,of:a}=R(o,{on:["job"],job:e}),i=a===o&&s?.items||[],{file:l="",commit:c}=i.find(m=>m.commit)??i[0]??{};return c?t(C,{tone:"warn",children:r(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:l,commit:ca(c)})}):!n||!l||l===ir?null:t(C,{tone:"info",children:r(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:l})})}f();f();function Gt({label:e,text:n,onChange:o,diagnostics:s,reveal:a}){let i=ne(null),[l,c]=_(),m=ne({label:e,text:n,onChange:o});m.current={label:e,text:n,onChange:o},pe(()=>{let u;return import("./codeview-VRZ6N4R7.js").then(({CodeView:p})=>{let{label:g,text:b,onChange:y}=m.current,k=y&&(w=>m.current.onChange?.(w));i.current&&c(u=new p(i.current,g,b,k))},()=>c("failed")),()=>u?.destroy()},[]);let d=l==="failed"?void 0:l;return be(()=>d?.setText(n),[d,n]),pe(()=>d?.mark(s??[]),[d,s]),pe(()=>a&&d?.reveal(a),[d,a]),t(h,{children:[!l&&t(Oe,{}),l==="failed"&&t(C,{tone:"bad",children:r(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}f();f();function fc(e){let[n,o]=e,s=n===255&&o===254?"utf-16le":n===254&&o===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function hc(e){let n=new Map,o=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?n.set(i,l):s.trim()&&(o||=a+1)}),{values:Object.fromEntries(n),bad:o}}H(["leader","主节点"]);var tp=400,np=1e3;async function op({name:e,text:n,variables:o,shadow:s,edits:a},i){let{values:l,bad:c}=hc(o);if(c)throw new le(r(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:c}),400);return I("POST",S("/v1/plan",{namespace:i,with_body:!0}),{files:[{name:e,text:n}],variables:l,shadow:s,edits:a})}function vr({name:e,text:n,variables:o,shadow:s,edits:a},i){let[l,c]=_({answered:""}),[m,d]=_(0),u=ne({busy:!1,missed:!1,took:0});pe(()=>{let g=0,b=()=>{g=0,d(y=>y+1)};return Pi(()=>({on:["job","pool","audit","leader"]}),()=>g||=setTimeout(b,Math.max(np,$i(u.current.took))))},[]),pe(()=>{if(!l.error||!xn(l.error))return;let g=setTimeout(()=>d(b=>b+1),Tn);return()=>clearTimeout(g)},[l]);let p=JSON.stringify([{name:e,text:n,variables:o,shadow:s,edits:a},i]);return pe(()=>{let g=u.current,y=setTimeout(()=>{if(g.missed=g.busy)return;g.busy=!0;let k=performance.now();op(...JSON.parse(p)).then(w=>c({answered:p,plan:w}),w=>c({answered:p,error:Y(w)})).finally(()=>{g.busy=!1,g.took=performance.now()-k,g.missed&&d(w=>w+1)})},tp);return()=>clearTimeout(y)},[p,m]),{...l,request:p}}f();function gc(e,n){let o=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,n))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${o.get(i)??0}`,o.set(i,(o.get(i)??0)+1))}return s}f();function bc({deleted:e,onReapply:n,onBusy:o}){let[s,a]=_(""),i=l=>{if(jt.value>0){Ue(r(`Correct the marked fields.
请更正标出的字段。`));return}let c=l.currentTarget.closest(".plan");o(!0),n().then(()=>c?.focus(),m=>a(Y(m).message)).finally(()=>o(!1))};return t(C,{tone:"warn",children:[t("p",{role:"alert",children:e?r(`This was deleted after you opened it. Your changes are kept here, but have not been saved.
在你打开之后，它已被删除。你的更改仍保留在这里，但尚未保存。`):r(`A newer version was saved after you opened this one. Your changes are kept here, but have not been saved.
在你打开之后，已有更新的版本被保存。你的更改仍保留在这里，但尚未保存。`)}),s&&t("p",{role:"alert",children:r(`Your changes could not be applied: {error}
无法应用你的更改：{error}`,{error:s})}),t("p",{class:"conflict",children:t("button",{class:"primary",onClick:i,children:e?r(`Create it again with my changes
按我的更改重新创建`):r(`Apply my changes to the new version
将我的更改应用到新版本`)})})]})}var yc=({overlaps:e=[],secrets:n=[]})=>t(h,{children:[e.length>0&&t(C,{tone:"warn",children:r(`The newer version has also changed these attributes, and saving replaces its values with yours: {attributes}.
新版本也更改了以下属性，保存后将以你的值为准：{attributes}。`,{attributes:e.join(", ")})}),n.length>0&&t(C,{tone:"warn",children:r(`The newer version may have other secrets, and saving replaces these with yours: {attributes}.
新版本可能已更换机密，保存后以下属性将以你的值为准：{attributes}。`,{attributes:n.join(", ")})})]});f();var rp={name:"new.hcl",text:""};function ma(e,n){if(!n)return{base:{file:rp,revision:""},text:"",form:e.blank()};let{file:o,revision:s,content:a}=n;return{base:{file:o,revision:s},text:o.text??"",parsed:io(a,e.name)}}var xr=(e,n)=>e.toForm?.(n)??n,sp=100;function da(e,n){let[o,s]=_({});return pe(()=>{if(e===void 0)return;let a=!1,i=()=>{n(e).then(c=>a||s({data:c,of:e}),c=>{a||(s(m=>({...m,of:e,error:Y(c)})),xn(Y(c))&&(l=setTimeout(i,Tn)))})},l=setTimeout(i,sp);return()=>{a=!0,clearTimeout(l)}},[e,n]),o}function wc(e,n){let o=i=>new Map(wt(i)||Array.isArray(i)?Object.entries(i):[]),s=o(e),a=([i,l])=>l===$t?s.get(i)!==$t:wc(s.get(i),l).length>0;return[...o(n)].filter(a).map(([i])=>i)}async function kc(e,n,{changed:o,newest:s,asText:a}){let i=b=>cr(e.name,b,s.namespace),l=ma(e,s),[c,m]=await Promise.all([i(n.base.file),i(s.file)]),d=o??await i({...n.base.file,text:n.text}),u=wc(d,c);if(lt(c,m))return{draft:{...n,base:l.base},secrets:u};let{merged:p,overlaps:g}=(e.merge??rr)(c,d,m);return a?{draft:{base:l.base,text:await mr(e.name,p,s.file)},overlaps:g,secrets:u}:{draft:{...l,form:xr(e,p)},overlaps:g,secrets:u}}f();var Tr=new Map;addEventListener("beforeunload",e=>{Tr.size>0&&!Ti.leaving&&e.preventDefault()});var ua=e=>[Ht.peek(),e].join(),Cr=e=>Tr.get(ua(e))??wi("sessionStorage",e);function _r(e,n,o=!1){!o&&ki("sessionStorage",e,n)||n===void 0?Tr.delete(ua(e)):Tr.set(ua(e),n)}f();f();f();f();function Bn(e){return e===void 0?"":typeof e=="string"&&/^\S(.*\S)?\n?$/s.test(e)?e:JSON.stringify(e)}function ap(e,n){let[o,s]=[e.split(`
`),n.split(`
`)],a=Math.min(o.length,s.length),[i,l]=[0,0];for(;i<a-1&&o[i]===s[i];)i++;for(;i+l<a-1&&o.at(-1-l)===s.at(-1-l);)l++;let c=m=>[i>0?["…"]:[],m.slice(i,m.length-l),m.slice(m.length-l).join("")?["…"]:[]].flat().join(`
`);return{old:c(o),now:c(s)}}function pa({path:e,old:n,new:o}){let[,s]=/^(.*\b(?:holidays|workdays)) [\d-]+\+*$/.exec(e)??[];if(s){let a=i=>i?mo(i):"";return{kind:"items",path:s,old:a(n),now:a(o)}}if(n===void 0||o===void 0)return{kind:o===void 0?"unset":"set",path:e,old:Bn(n),now:Bn(o)};if(n===o)return{kind:"secret",path:e,old:"",now:""};if(Array.isArray(n)&&Array.isArray(o)&&!e.endsWith("args")){let a=(c,m)=>{let d=new Set(m.map(Bn));return c.map(Bn).filter(u=>!d.has(u))},[i,l]=[a(n,o),a(o,n)];if(i.length+l.length>0)return{kind:"items",path:e,old:i.join(", "),now:l.join(", ")}}return{kind:"changed",path:e,...ap(Bn(n),Bn(o))}}var fa=500;function ip({change:e}){let{kind:n,old:o,now:s}=pa(e),a={old:"{old}",new:"{new}"},i={set:r(`is set to {new}
设置为 {new}`,a),unset:r(`is no longer set; it was {old}
不再设置，原为 {old}`,a),changed:r(`changes from {old} to {new}
从 {old} 改为 {new}`,a),secret:r(`has a new secret value
更换了机密值`),items:o?s?r(`gains {new} and loses {old}
新增 {new}，移除 {old}`,a):r(`loses {old}
移除 {old}`,a):r(`gains {new}
新增 {new}`,a)},l={"{old}":t("del",{class:"removed",children:o}),"{new}":t("ins",{class:"added",children:s})};return t(h,{children:i[n].split(/(\{old\}|\{new\})/).map((c,m)=>m%2?l[c]:c)})}function pn({changes:e}){return t("ul",{class:"changes","aria-label":r(`Changes
变更`),children:[e.slice(0,fa).map(n=>t("li",{children:[t("code",{children:pa(n).path})," ",t(ip,{change:n})]},n.path)),e.length>fa&&t("li",{children:r(`and {n} more
另有 {n} 项`,{n:e.length-fa})})]})}var Ft=100,qn=({jobs:e,pools:n=[],receivers:o=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...n,...o,...s].some(({changed:a})=>a),Rr=({created:e,changed:n})=>e?"create":n?"update":"none",Sr=({of:e})=>e.length>Ft?t(V,{children:r(`and {n} more
另有 {n} 项`,{n:e.length-Ft})}):null;function vc({of:e=[]}){return t(h,{children:e.slice(0,Ft).map(n=>t(C,{tone:"warn",children:n},n))})}function Pr({error:e,onReveal:n}){return e.diagnostics.length===0?t(C,{tone:"bad",children:e.message}):t(h,{children:[e.diagnostics.slice(0,Ft).map((o,s)=>t(C,{tone:o.warning?"warn":"bad",children:[o.line>0&&t("button",{class:"link place",onClick:()=>n(o),children:[o.file,":",o.line,":",o.column]})," ",t("strong",{lang:"en",children:o.summary}),t("p",{lang:"en",children:o.detail})]},s)),t(Sr,{of:e.diagnostics})]})}function lp({change:e}){let n=o=>t(P,{at:o,zone:e.timezone});return t(re,{rows:[[r(`Last run
上次运行`),n(e.last_run)],[r(`Next run before the change
变更前的下次运行`),n(e.old_next)],[r(`Next run after the change
变更后的下次运行`),n(e.new_next)],[r(`Will be recorded as missed
将记为错过`),e.missed&&n(e.missed)]]})}function cp({job:e,zone:n}){return t("section",{class:"planned",children:[t("h3",{children:[t(O,{state:e.action})," ",t($e,{id:T(e.job)}),e.paused&&t(O,{state:"paused"}),e.shadow&&t(O,{state:"shadow"})]}),!!e.changes?.length&&t(pn,{changes:e.changes}),e.waiting_runs&&t("p",{children:r(`The change also applies to {n} waiting run.|The change also applies to {n} waiting runs.
此更改也适用于 {n} 次等待中的运行。`,{n:e.waiting_runs})}),e.time_change&&t(lp,{change:e.time_change}),!!e.next?.length&&t("small",{children:r(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":r(`Due next
即将触发`),children:e.next.map(o=>t("li",{children:t(P,{at:o,zone:n})},o))})]})}function ha({kind:e,namespace:n,name:o,among:s=[]}){let a=s.find(i=>i.kind===e&&i.namespace===n&&i.name===o);return a?t(pn,{changes:a.changes}):null}function xc({of:e=[],changes:n}){return t(h,{children:e.slice(0,Ft).map(o=>t("section",{class:"planned",children:[t("h3",{children:[t(O,{state:Rr(o)})," ",r(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:T(o),kind:o.kind})]}),t(ha,{...o,kind:"receiver",among:n})]},T(o)))})}function Tc({of:e=[],changes:n}){return t(h,{children:e.slice(0,Ft).map(({kind:o,namespace:s,name:a="",...i})=>t("section",{class:"planned",children:[t("h3",{children:[t(O,{state:Rr(i)})," ",o==="calendar"?r(`Calendar {name}
日历 {name}`,{name:T({namespace:s,name:a})}):o==="executor_app"?r(`Executor app {name}
执行器应用 {name}`,{name:T({namespace:s,name:a})}):r(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:s})]}),o==="calendar"&&t(ha,{kind:o,namespace:s,name:a,among:n})]},`${o} ${s}/${a}`))})}function Cc({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:r(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:r(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,Ft).map(({file:n,line:o,level:s,message:a},i)=>t("p",{children:[t(O,{state:s})," ",t("span",{class:"mono",children:o?`${n}:${o}`:n})," ",t("span",{lang:"en",children:a})]},i)),t(Sr,{of:e})]})}function Ar({plan:e}){let n=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,o=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(h,{children:[t(vc,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:[t("h3",{children:[t(O,{state:Rr(s)})," ",r(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]}),t(ha,{kind:"pool",name:s.name,among:e.changes})]},s.name)),t(xc,{of:e.receivers,changes:e.changes}),t(Tc,{of:e.declared,changes:e.changes}),o.slice(0,Ft).map(s=>t(cp,{job:s,zone:n(s)},T(s.job))),t(Sr,{of:o}),!qn(e)&&t(V,{children:r(`Nothing would change.
没有任何变更。`)})]})}function _c({answer:e}){return t("div",{class:"saved",role:"status",children:[t(C,{tone:"info",children:r(`Saved.
已保存。`)}),t(vc,{of:e.warnings}),t(xc,{of:e.receivers}),t(Tc,{of:e.declared}),e.items.slice(0,Ft).map(n=>t("section",{class:"planned",children:t("h3",{children:[t(O,{state:Rr(n)})," ",t(Sn,{id:T(n.job)}),n.shadow&&t(O,{state:"shadow"}),t("span",{class:"muted",children:r(`Version {version}
版本 {version}`,{version:String(n.version)})})]})},T(n.job))),t(Sr,{of:e.items})]})}function mp({kind:e,edited:n,revision:o,planned:{plan:s}}){let a=s?.apply&&io(s.apply,e.name);return n&&a&&lr(a,n)?{...n,revision:o}:a&&{kind:e.name,namespace:a.namespace,name:a.name??"",revision:""}}function Rc(e){let{edited:n,planned:o,blocked:s,conflict:a,overwritten:i,onReveal:l,saving:c,setSaving:m,onSaved:d}=e,{plan:u,error:p,current:g}=o,[b,y]=_(),k=mp(e),w=()=>{!u||!k||(y(void 0),m(!0),I("PUT","/v1/jobs",{...u.apply,edits:[k]}).then(()=>d(k),te=>y(Y(te))).finally(()=>{m(!1),jo()}))},L=JSON.stringify([u?.apply?.jobs,u?.apply?.receivers,u?.apply?.pools,u?.apply?.calendars]),[D,z]=_(""),ae=g&&u&&!qn(u)&&b&&xn(b)&&L===D;pe(()=>{ae&&k&&d(k)});let Te=n&&e.revision!==""&&k&&!lr(k,n),Be=u&&k?.revision===""&&!Ll(u,k),pt=s||(Te?r(`The name cannot be changed here. To make a copy, paste this text on the Apply page.
不能在此更改名称。如需复制，请将此文本粘贴到“应用”页面。`):"")||(Be?r(`This name is already in use. Choose another name.
此名称已被使用，请换一个名称。`):"")||(u&&!k?r(`The text must declare this object and nothing else.
文本必须声明此对象，且不能包含其他对象。`):""),et=Se(e.requires),Yt=t(Eo,{class:"primary save",off:!g||!u||!qn(u)||pt!==""||!!a||c,denied:et,onClick:()=>{z(L),w()},children:r(`Save
保存`)}),en=pt?t(V,{children:pt}):p?l?t(Pr,{error:p,onReveal:l}):t(ao,{of:p}):u&&t(Ar,{plan:u});return t(A,{title:r(`Planned changes
保存后的效果`),actions:[e.actions,Yt],children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!g&&!a,children:[kn.value&&t(C,{tone:"warn",children:kn.value}),et&&t(C,{tone:"info",children:et}),b&&(b.status!==409||!(a||Be))&&t(C,{tone:"bad",children:b.message}),t(yc,{...i}),a||en]})})}function dp({kind:e,edited:n,asText:o,draft:s,newest:a}){let{file:i}=s.base,l=n?.namespace??ft(),c=Ct(Be=>cr(e.name,{name:i.name,text:Be},l),[e,i.name,l]),m=!o&&!s.form&&!s.parsed,d=da(m?s.text:void 0,c),u=m&&d.of===s.text?d:{},p=s.parsed??(u.error?void 0:u.data),g=s.form??(p&&xr(e,p)),{finish:b,incomplete:y}=e.useResult(g??e.blank(),a.data),k=s.form&&b(s.form,p),w=p&&lt(k,b(xr(e,p),p))?void 0:k,L=Ct(Be=>mr(e.name,JSON.parse(Be),{name:i.name}),[e,i.name]),D=w&&JSON.stringify(w),z=da(D,L),ae=D?{data:z.data??s.text,error:z.error}:{data:s.text},Te=!D||z.of===D&&!z.error;return{namespace:l,form:g,parsed:p,parseError:u.error,changed:w,text:ae,upToDate:Te,incomplete:w?y:""}}function up(e){let{kind:n,edited:o,asText:s,draft:a,setDraft:i,keep:l,newest:c}=e,{namespace:m,form:d,parsed:u,parseError:p,changed:g,text:b,upToDate:y,incomplete:k}=dp(e),[w,L]=_(0),[D,z]=_({}),[ae,Te]=_(),[Be,pt]=_(!1),et=g!==void 0||a.text!==a.base.file.text;be(()=>l(et));let Yt=g?ir:a.base.file.name??"",en=o&&c.data&&[{...o,revision:c.data.revision}],{plan:te,error:tt,request:nt,answered:Rs}=vr({name:Yt,text:b.data??"",variables:"",edits:en},m),hn=y&&Rs===nt,Xn=hn&&!k?tt?.diagnostics??[]:[],Mt=(Ee,dt={})=>{i(Ee),z(dt),L(eu=>eu+1)},gn=c.error?.status===404,Po=(gn?"":c.data?.revision??a.base.revision)!==a.base.revision,Ss=async()=>{if(!c.data){Mt({...a,base:{...a.base,revision:""}});return}let{draft:Ee,...dt}=await kc(n,a,{changed:g,newest:c.data,asText:s});Mt(Ee,dt)},me=(Ee,dt)=>{if(dt&&jt.value>0){Ue(r(`Correct the marked fields.
请更正标出的字段。`));return}i({...a,parsed:u,form:{...d,...Ee}}),dt&&L(w+1)},bn=et&&t("button",{onClick:()=>Mt(),children:r(`Discard changes
放弃修改`)}),gi=t(Rc,{kind:n,edited:o,revision:a.base.revision,requires:n.requires(d??{...n.blank(),namespace:m}),planned:{plan:te,error:b.error??tt,request:nt,current:hn},blocked:jt.value>0?r(`Correct the marked fields.
请更正标出的字段。`):k,conflict:Po&&t(bc,{deleted:gn,onReapply:Ss,onBusy:pt}),overwritten:D,actions:bn,onReveal:s?Ee=>Te({...Ee}):void 0,saving:Be,setSaving:pt,onSaved:Ee=>{i(),l(!1),Ue(r(`Saved.
已保存。`)),W(n.page(Ee))}});if(s)return t("div",{class:"columns workbench",children:[t(A,{title:r(`Job file
作业文件`),children:t("div",{class:"editing",inert:Be,children:t(X,{of:y?b:{error:b.error},children:Ee=>t(Gt,{label:r(`Job file
作业文件`),text:Ee,onChange:dt=>i({base:a.base,text:dt}),diagnostics:Xn,reveal:ae})})})}),gi]});let Yd=Ee=>Xn.filter(({line:dt})=>dt>0&&gc(b.data??"",dt)===Ee);return t("div",{class:"columns uneven edit-form",children:[t("div",{class:"stack",inert:Be,children:p?t(h,{children:[t(C,{tone:"info",children:r(`The form cannot show your text. The text is kept: correct it as HCL.
表单无法显示你的文本。文本仍然保留，请以 HCL 编辑并更正。`)}),t(ao,{of:p})]}):t(X,{of:{data:d},children:Ee=>n.fits?.(Ee)??!0?t(n.Fields,{spec:Ee,change:me,problemsOf:Yd,stored:c.data}):t(C,{tone:"info",children:r(`This is too large for the form. Edit it as HCL.
内容太多，无法使用表单。请以 HCL 编辑。`)})})},`${a.base.revision} ${w}`),t("div",{class:"stack review",children:[gi,!n.hasSecrets&&t(A,{title:r(`Job file
作业文件`),children:t("pre",{tabIndex:0,role:"group","aria-label":r(`Job file
作业文件`),children:b.data})})]})]})}function Sc(e){let{kind:n,edited:o}=e,s=o?Al(o):null,a=o?.kind==="job"?T({namespace:"",...o}):void 0,i=R(s,{on:a?["job"]:["audit","pool"],job:a}),[l]=_(i.data),c=i.data===l?{error:i.error}:i,m=`edit ${s??n.name}`,[d,u]=_(()=>Cr(m)),p=d??(!o||c.data?ma(n,c.data):void 0);return!p||o&&!c.data&&!c.error?t(X,{of:c,children:()=>null}):t(up,{...e,draft:p,setDraft:u,keep:b=>_r(m,b?d:void 0,n.hasSecrets),newest:c})}function pp(e){jt.value!==0&&(e.preventDefault(),Ue(r(`Correct the marked fields.
请更正标出的字段。`)))}function Lr({kind:e}){let n=v(e.name),o=v("view")==="hcl",s=t("a",{class:"button",href:F({view:o?"":"hcl"}),onClick:pp,children:o?r(`Use the form
使用表单`):r(`Edit as HCL
以 HCL 编辑`)});return t(M,{title:e.title(U(n)),actions:s,fill:o,children:[e.name==="job"&&t(pc,{job:n,form:!o}),Ht.value?t(Sc,{kind:e,edited:n?Pl(e.name,n):void 0,asText:o},[Ht.value,e.name,n].join()):t(Oe,{})]})}function fp(){let e=n=>v(n)!==""||v("new")===n;return v("receiver")?t(Lr,{kind:co}):e("pool")?t(Lr,{kind:Il}):e("calendar")?t(Lr,{kind:Dl}):t(Lr,{kind:uc})}f();H(["off","已关闭"]);var Ac=(e,n,o=!1)=>S(`/v1/secrets/${encodeURIComponent(n)}`,{namespace:e,force:o}),Pc=e=>({verb:e?r(`Replace
替换`):r(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(h,{children:[!e&&t(h,{children:[t(G,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0,hint:r(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(In,{})]}),t("label",{class:"field",children:[r(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1}),t("small",{children:r(`The value may have several lines. One line break at its end is removed.
值可以有多行，末尾的一个换行符会被去掉。`)})]})]}),targets:[{name:e?U(T(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:n=>I("PUT",Ac(e?.namespace??B(n,"namespace").trim(),e?.name??B(n,"name").trim()),{value:dr(B(n,"value"))})}]}),hp=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t(Pe,{name:"force",label:r(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:U(T(e)),requires:{to:"change secrets",namespace:e.namespace},perform:n=>I("DELETE",Ac(e.namespace,e.name,n.has("force")))}]});function gp(){let e=ge("/v1/secrets",{...ct(),name:v("name")},{on:["audit"]}),n=location.protocol==="https:",o=R(n?null:"/v1/secure").data,s=n||o?.dev,a=Se({to:"change secrets"});return t(M,{title:r(`Secrets
机密`),actions:s&&t(E,{action:Pc()}),children:[t("p",{class:"description",children:[r(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),o&&!s&&!a&&t(C,{tone:"info",children:[r(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(kt,{children:t(De,{name:"name",label:r(`Name
名称`)})}),t(Me,{label:r(`Secrets
机密`),list:e,columns:[{title:r(`Name
名称`),cell:i=>t(Mn,{id:T(i)})},{title:r(`Last set
上次设置`),width:_e,cell:i=>t(P,{at:i.set_at})},{title:r(`By
操作者`),cell:i=>t(J,{text:Fe(i.set_by)})},vt(i=>[...s?[Pc(i)]:[],hp(i)])],keyOf:T,empty:v("name")?r(`This secret does not exist. It may have been deleted.
此机密不存在，可能已被删除。`):r(`There are no secrets.
没有机密。`)})]})}f();f();H(["isolated","隔离"]);var Lc="abcdefghijklmnopqrstuvwxyz234567",bp=52;async function yp(e){let n=Array.from(crypto.getRandomValues(new Uint8Array(bp)),i=>Lc[i%Lc.length]).join(""),o=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(n))),s={name:nn(e,"name"),role:B(e,"role"),isolated:e.has("isolated"),namespaces:Rt(e,"namespaces"),as:Rt(e,"as"),jobs:Rt(e,"jobs").map(Re),groups:Rt(e,"groups"),expires_in:Cn(e,"expires","90d"),digest:btoa(String.fromCharCode(...o))},a=await I("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${n}`}}function wp(){let[e,n]=_("viewer"),[o,s]=_(!1);return t(h,{children:[t(G,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),t(ce,{name:"role",label:r(`Role
角色`),options:["viewer","runner","operator","admin"].map(a=>[a,j(a)]),onChange:a=>n(a.currentTarget.value)}),e==="runner"&&t(G,{name:"jobs",label:r(`Jobs
作业`),placeholder:"web/restart",required:!0,hint:r(`Separated by commas.
用逗号分隔。`)}),e!=="admin"&&e!=="runner"&&t(Pe,{name:"isolated",label:r(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:o,onChange:()=>s(!o)}),(e==="operator"||e==="viewer"&&o)&&t(G,{name:"namespaces",label:r(`Namespaces
命名空间`),required:!0,hint:`${r(`Separated by commas.
用逗号分隔。`)} ${r(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(G,{name:"as",label:r(`Jobs run as
作业运行用户`),hint:r(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(G,{name:"groups",label:r(`Groups
分组`),hint:r(`Separated by commas. An approval can name a group as its approver.
用逗号分隔。审批可以指定用户组作为审批人。`)}),t(G,{name:"expires",label:r(`Expires after
有效期`),placeholder:"90d",hint:`${r(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${r(`Leave empty for a token that never expires.
留空则令牌永不过期。`)}`})]})}var Oc=e=>({verb:r(`Create a token
创建令牌`),icon:"plus",body:t(wp,{}),targets:[{name:"",requires:{to:"administer"},perform:n=>yp(n).then(e)}]});H(["expired","已过期"],["worker","工作节点"]);var kp=({name:e,role:n})=>({verb:r(`Revoke
吊销`),dangerous:!0,body:t(h,{children:[t("p",{children:n==="worker"?r(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):r(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),ot.value?.kind==="token"&&ot.value.name===e&&t(C,{tone:"warn",children:r(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>I("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),vp=e=>e.revoked_at?"revoked":e.expires_at&&$(e.expires_at)<=ke()?"expired":"valid",xp=({role:e,isolated:n,job:o,jobs:s,groups:a,namespaces:i,as:l})=>[j(e),n&&r(`isolated
隔离`),o&&U(T(o)),s?.map(c=>U(T(c))).join(", "),a?.map(c=>`group:${c}`).join(", "),i?.join(", "),l&&r(`as {users}
运行用户 {users}`,{users:l.join(", ")})].filter(Boolean).join(" · "),Tp=()=>[{title:r(`Name
名称`),share:16,cell:({name:e})=>t(Mn,{id:e})},{title:r(`State
状态`),width:110,cell:e=>t(O,{state:vp(e)})},{title:r(`Rights
权限`),cell:e=>t(J,{text:xp(e)})},{title:r(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(P,{at:e.revoked_at??e.expires_at})},{title:r(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(P,{at:e.last_used_at})},{title:r(`Created by
创建者`),width:180,show:"wide",cell:e=>t(J,{text:Fe(e.created_by)})},{...vt(e=>e.revoked_at?[]:[kp(e)]),width:100}];function Cp({token:{name:e,token:n=""},onHide:o}){let s=()=>{navigator.clipboard.writeText(n).then(()=>Ue(r(`Copied.
已复制。`)),()=>Ue(r(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(C,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:r(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:n}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:r(`Copy
复制`)}),t("button",{onClick:o,children:r(`Close
关闭`)})]})]})})}function _p(){let e=ge("/v1/tokens",{name:v("name")},{on:["audit"]}),n=R("/v1/secure").data,[o,s]=_(),a=isSecureContext&&n?.pin;return t(M,{title:r(`Tokens
令牌`),actions:a&&!o&&t(E,{action:Oc(s)}),children:[n&&!n.secured&&t(C,{tone:"warn",children:[r(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),n&&!a&&t(C,{tone:"info",children:r(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),o&&t(Cp,{token:o,onHide:()=>s(void 0)}),v("name")&&t(he,{children:t(De,{name:"name",label:r(`Name
名称`)})}),t(Me,{label:r(`Tokens
令牌`),list:e,columns:Tp(),keyOf:({id:i})=>i,empty:v("name")?r(`This token no longer exists.
此令牌已不存在。`):r(`There are no tokens.
没有令牌。`)})]})}function Rp(){return ot.value?Se({to:"administer"})?t(M,{title:r(`Tokens
令牌`),children:t(C,{tone:"info",children:r(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(_p,{}):t(Oe,{})}f();f();function Qt({of:e,requires:n,label:o=r(`Edit
编辑`),plain:s}){return Se(n)?null:t("a",{class:"button",href:S("/ui/edit",e),children:[!s&&t(se,{name:e.new?"plus":"edit"}),o]})}var Or=({spec:{namespace:e="default",name:n}})=>T({namespace:e,name:n});function Sp(e){let{namespace:n,name:o}=e.spec,s=(l="")=>S(`/v1/receivers/${encodeURIComponent(o)}${l}`,{namespace:n}),a=U(Or(e)),i=async()=>{let{delivered:l,error:c=""}=await I("POST",s("/test"));if(!l)throw new le(r(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[{verb:r(`Test
测试`),body:t("p",{children:r(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:n},perform:i}]},{verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:co.requires(e.spec),perform:()=>I("DELETE",s())}]}]}var Pp=e=>t(Qt,{of:{receiver:Or(e)},requires:co.requires(e.spec),plain:!0}),Ap=({failures:e,withheld:n,messages:o})=>e?"failing":n?"withheld":o>0?"ok":"unused",Lp=()=>[{title:r(`Name
名称`),share:16,cell:e=>t(Mn,{id:Or(e)})},{title:r(`State
状态`),width:110,cell:e=>t(O,{state:Ap(e)})},{title:r(`Destination or error
目标地址或错误`),cell:({spec:e,to:n,failures:o,last_error:s,withheld:a})=>t(J,{text:o?s:a??`${e.kind} · ${n}`})},{title:r(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>N(e)},{title:r(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(P,{at:e.sent_at})},{title:r(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>N(e)},{...vt(Sp,Pp),width:210}],Op=()=>[{title:r(`Time
时间`),width:180,show:"minor",cell:e=>t(P,{at:e.occurred_at})},{title:r(`Subject
对象`),share:16,cell:e=>e.job?t(st,{id:T(e)}):t(J,{text:e.subject})},{title:r(`State
状态`),width:110,cell:e=>t(O,{state:e.status})},{title:r(`Event
事件`),width:100,show:"minor",cell:e=>t(J,{text:j(e.event)})},{title:r(`Receiver
接收方`),share:14,cell:e=>t(J,{text:e.receiver??e.to})},{title:r(`Last error
最近的错误`),cell:e=>t(J,{text:e.last_error})},{title:r(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(P,{at:e.status==="pending"?e.next_at:null})}];function Np(){let e={on:["notification","audit"]},n=ge("/v1/receivers",{...ct(),name:v("name")},e),o=ge("/v1/notifications",ct(),e,"notifications");return t(M,{title:r(`Receivers
接收方`),actions:t(E,{primary:!0,action:fr()}),children:[t("p",{class:"description",children:r(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(kt,{children:t(De,{name:"name",label:r(`Name
名称`)})}),t(Me,{label:r(`Receivers
接收方`),list:n,columns:Lp(),keyOf:Or,empty:v("name")?r(`This receiver does not exist. It may have been deleted.
此接收方不存在，可能已被删除。`):r(`There are no receivers.
没有接收方。`)}),t(A,{title:r(`Undelivered notifications
未送达的通知`),children:t(Me,{label:r(`Undelivered notifications
未送达的通知`),list:o,columns:Op(),keyOf:({seq:s})=>String(s),empty:r(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}f();H(["expired","已过期"]);function jp(){let e={job:r(`Job
作业`),labels:r(`Labels
标签`),...!Se({to:"administer"})&&{node:r(`Node
节点`)}},[n,o]=_("job");return t(h,{children:[t(ce,{name:"kind",label:r(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>o(s.currentTarget.value)}),t(G,{name:n,label:e[n]??"",required:!0,autofocus:!0,placeholder:n==="labels"?"team=data, tier=batch":void 0},n),n!=="node"&&t(In,{})]})}var $p=e=>({namespace:B(e,"namespace").trim(),job:B(e,"job").trim(),labels:Rt(e,"labels"),node:B(e,"node").trim()}),Fp=()=>({verb:r(`Create a silence
创建静音`),icon:"plus",...il("",{to:"operate"},$p,t(jp,{}))}),Ep=()=>[{title:r(`Subject
对象`),cell:e=>t("strong",{children:t(J,{text:al(e)})})},{title:r(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(O,{state:e?"expired":"silenced"})},{title:r(`Ends
结束时间`),width:180,cell:e=>t(P,{at:e.ends_at})},{title:r(`Reason
原因`),cell:({reason:e})=>t(J,{text:e})},{title:r(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(J,{text:e})},{title:r(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>N(e)},{...vt(e=>e.ended?[]:[ll(e)]),width:150}];function Dp(){let e=v("ended")!=="",n=ge("/v1/silences",{...ct(),ended:e,id:v("id")},{on:["audit","notification"],every:1e4});return t(M,{title:r(`Silences
静音`),actions:t(E,{action:Fp()}),children:[t("p",{class:"description",children:r(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(kt,{children:[t(Pe,{label:r(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>W(on({ended:e?null:1}))}),t(De,{name:"id",label:"ID"})]}),t(Me,{label:r(`Silences
静音`),list:n,columns:Ep(),keyOf:({id:o})=>o,empty:v("id")?r(`This silence has ended.
此静音已结束。`):r(`There are no silences.
没有静音。`)})]})}f();f();f();async function Nr(e){if(e.size>16777216)throw new le(r(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let n=fc(new Uint8Array(await e.arrayBuffer()));if(n===void 0)throw new le(r(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return n}H(["off","已关闭"]);var Mp={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},Jp=e=>e==="crontab"||e==="systemd",Nc="*";async function Bp(e,n){let o=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(o.map(p=>[p,B(e,p).trim()])),l=B(e,"text"),c=l.trim()?[...n,{name:s,text:l}]:n,m=a===Nc?{anywhere:!0}:{node:a},{parts:d,notes:u}=await I("POST","/v1/import",{format:s,files:c,...m,...i});if(d.length>1)throw new le(r(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:u}}function qp(){let[e,n]=_(""),o=R(S("/v1/nodes",{q:e.trim()})).data,s=(o?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=_(!1);return o?.next_page_token&&!a&&i(!0),t(h,{children:[a&&t(G,{label:r(`Filter by name
按名称筛选`),type:"search",value:e,onInput:l=>n(l.currentTarget.value)}),t(ce,{name:"node",label:r(`Node
节点`),options:[...s,[Nc,r(`Any node
任意节点`)]]},s.join())]})}function zp({format:e}){return t(h,{children:[Jp(e)&&t(qp,{}),t(G,{label:r(`Time zone
时区`),name:"timezone",placeholder:"UTC"}),t(G,{label:r(`Default user
用户（条目未指定时）`),name:"user"}),t(G,{label:r(`Mail server
邮件服务器`),name:"smtp",placeholder:"localhost:25"}),e==="crontab"&&t(h,{children:[t(ce,{name:"kind",label:r(`Crontab type
crontab 类型`),options:[["",r(`Detect automatically
按内容判断`)],["user",r(`User crontab
用户 crontab`)],["system",r(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(ce,{name:"cron",label:r(`Cron implementation
cron 程序`),options:[["",r(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function jc({onImported:e,onClose:n}){let[o,s]=_("crontab"),[a,i]=_([]),[l,c]=_(!1),[m,d]=_({}),u=ne(null),p=k=>d({error:Y(k).message}),g=k=>{d({}),Promise.all(Array.from(k??[],async w=>({name:w.name,text:await Nr(w)}))).then(w=>i(L=>[...L.filter(({name:D})=>!w.some(z=>z.name===D)),...w]),p)},b=k=>{k.dataTransfer?.types.includes("Files")&&(k.preventDefault(),k.type==="drop"&&g(k.dataTransfer.files))},y=k=>{k.preventDefault(),d({busy:!0}),Bp(new FormData(k.currentTarget),a).then(e).then(n,p)};return t($o,{wide:!0,title:r(`Import from another scheduler
从其他调度器导入`),onClose:n,children:t("form",{class:"import",onSubmit:y,onDragOver:b,onDrop:b,children:[t("div",{class:"options",children:[t(ce,{name:"format",label:r(`Format
格式`),options:Object.entries(Mp),value:o,onChange:k=>s(k.currentTarget.value)}),t(zp,{format:o})]}),t("label",{class:"field",children:[r(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:k=>c(k.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:k})=>t("span",{class:"tag",children:k},k)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:r(`Remove the files
移除文件`)})]}),m.error&&t(C,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>u.current?.click(),children:r(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:u,onChange:({currentTarget:k})=>{g(k.files),k.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:r(`Open in the editor
放入编辑器`)})]})]})})}var Wp=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`,$c={name:"jobs.hcl",text:Wp,variables:""},Fc="apply";function Hp({namespace:e}){let[n,o]=_(()=>({...Cr(Fc)})),[s,a]=_({}),[i,l]=_(),[c,m]=_(),[d,u]=_(!1),p=ne(null),g={...$c,...n},{plan:b,error:y,request:k,answered:w}=vr(g,e),L=w===k,D=s.saved?.request===k?s.saved.answer:void 0;be(()=>_r(Fc,D||Object.keys(n).length===0?void 0:n),[n,D]);let z=te=>{o(tt=>({...tt,...te})),a(tt=>({...tt,saved:void 0})),l(void 0)},ae=te=>a({error:Y(te).message}),Te=Se({to:"apply"}),Be=L&&b!==void 0&&qn(b)&&!s.busy&&!D,pt=async()=>{b&&(a({busy:!0}),a({saved:{request:k,answer:await I("PUT","/v1/jobs",b.apply)}}),jo())},et=te=>{let tt=te.files?.[0];tt&&Nr(tt).then(nt=>z({name:tt.name,text:nt,notes:void 0}),nt=>l(Y(nt).message)),te.value=""},Yt=t(h,{children:[g.text!==$c.text&&!D&&t("button",{onClick:()=>o({}),children:r(`Discard changes
放弃修改`)}),t("button",{onClick:()=>p.current?.click(),children:r(`Open a file
打开文件`)}),t("button",{"aria-disabled":Te!=="",title:Te||void 0,onClick:()=>u(!Te),children:r(`Import
导入`)}),d&&t(jc,{onImported:z,onClose:()=>u(!1)}),t("input",{type:"file",hidden:!0,ref:p,onChange:te=>et(te.currentTarget)})]}),en=t(h,{children:[t("label",{class:"shadow-mode",title:r(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:g.shadow??!1,onChange:te=>z({shadow:te.currentTarget.checked})}),r(`Shadow mode
影子模式`)]}),t(Eo,{class:"primary save",off:!Be,denied:Te,onClick:()=>{pt().catch(ae)},children:r(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(A,{title:g.name,actions:Yt,children:[t(Gt,{label:r(`Job file
作业文件`),text:g.text,onChange:te=>z({text:te}),diagnostics:L?y?.diagnostics.filter(({file:te})=>te===g.name):void 0,reveal:c}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[r(`Namespace
命名空间`),t("input",{value:v("ns"),placeholder:e,onInput:te=>Le({ns:te.currentTarget.value})})]}),t("label",{class:"field",children:[r(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:g.variables,onInput:te=>z({variables:te.currentTarget.value})})]})]})]}),t(A,{title:r(`Planned changes
保存后的效果`),actions:en,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!L,children:[kn.value&&t(C,{tone:"warn",children:kn.value}),s.error&&t(C,{tone:"bad",children:s.error}),i&&t(C,{tone:"bad",children:i}),D&&t(_c,{answer:D}),Te&&t(C,{tone:"info",children:Te}),y&&!Te&&t(Pr,{error:y,onReveal:te=>m({...te})}),n.notes&&t(Cc,{of:n.notes}),b&&!D&&t(Ar,{plan:b})]})})]})}function Up(){return t(M,{title:r(`Apply
应用`),fill:!0,children:Ht.value?t(Hp,{namespace:v("ns").trim()||ft()},Ht.value):t(Oe,{})})}f();f();var Ec=/^(?:: (?=run ))?(job|run|node|worker|pool|calendar|receiver|secret|token|executor app) ([^\s,:]+)/;function Dc(e,n){if(!`${ga.applied} ${ga.backfilled}`.split(" ").includes(e.command))return[e];let[,o="",s=""]=/^([^:]*)(.*)$/s.exec(e.subject??"")??[],a=o.split(", ").map(l=>l+s),i=a.filter(l=>l.includes(n));return(i.length>0?i:a).map(l=>({...e,subject:l}))}function Ic({command:e,subject:n=""}){let o=[],s=n;for(let i=Ec.exec(s);i;i=Ec.exec(s)){let[l,c="",m=""]=i;o.push({kind:c,name:m}),s=s.slice(l.length)}let a=e.endsWith("_silence")?/: silence (\w+)/.exec(s):null;return a&&(o.push({kind:"silence",name:a[1]??""}),s=s.replace(a[0],"")),{objects:o,rest:s.replace(/: (pause|resume|approved|rejected)(?=$| until|, reason)/,"").replace(/^[,:]? /,"")}}var ga={applied:"put_jobs apply_file apply_receivers apply_declared",deleted:"delete_job delete_pool delete_calendar delete_receiver delete_executor_app delete_secret delete_quota",activated:"release_job",started:"start_run run_command",cancelled:"cancel_run abort_run",retried:"retry_run retry_run_with retry_shards",modified:"set_parallel update_run put_settings set_node_status set_node_labels advance_scaling",backfilled:"queue_backfills",backfills_cancelled:"cancel_backfills",drained:"drain_node",confirmed_dead:"confirm_dead",paused:"pause_handover",secured:"secure_cluster",set:"put_secret put_quota set_clock",released:"release_times",dismissed:"dismiss_failures",erased:"erase_history",created:"put_token",revoked:"delete_token",ended:"end_sessions expire_silence",silenced:"put_silence",enrolled:"register_worker",backup_restored:"restore_backup"};function Mc({command:e,subject:n=""}){return e==="set_paused"||e==="pause_many"?/^(?!.*, reason: ).*: resume$/.test(n)?"resumed":"paused":e==="decide_approval"?n.endsWith(": approved")?"approved":"rejected":e==="queue_backfills"&&n.endsWith(": heal")?"healed":Object.entries(ga).find(([,o])=>o.split(" ").includes(e))?.[0]??e}f();function Vp({kind:e,name:n}){let{namespace:o,name:s}=Re(n);return{node:Yn(n),worker:Yn(n),pool:Jt(n),calendar:Bt(n),receiver:S("/ui/receivers",{ns:o,name:s}),secret:S("/ui/secrets",{ns:o,name:s}),token:Se({to:"administer"})?void 0:S("/ui/tokens",{name:n}),silence:S("/ui/silences",{id:n,ended:1}),"executor app":S("/ui/executors",{ns:o,app:s})}[e]}function Kp({object:e}){let{kind:n,name:o}=e;if(n==="job")return t(st,{id:T(Re(o))});if(n==="run")return t(ee,{id:o});let s=Vp(e);return t(s?"a":"span",{class:"name",href:s,title:o,children:t($e,{id:o})})}function Gp(e){return{job:r(`Job
作业`),run:r(`Run
运行`),node:r(`Node
节点`),worker:r(`Node
节点`),pool:r(`Pool
资源池`),calendar:r(`Calendar
日历`),receiver:r(`Receiver
接收方`),secret:r(`Secret
机密`),token:r(`Token
令牌`),silence:r(`Silence
静音`),"executor app":r(`App
应用`)}[e]??e}function Jc({row:e}){let{objects:n,rest:o}=Ic(e);return n.length===0?t(J,{text:o}):t("span",{class:"audited",title:yt(e.subject??""),children:[n.map((s,a)=>t(h,{children:[t("small",{children:Gp(s.kind)}),t(Kp,{object:s})]},a)),o&&t("span",{class:"details",children:yt(o)})]})}function ba({of:{principal:e,kind:n,claimed:o,address:s}}){let a=[e&&j(n),o&&r(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??j(n)} · ${a}`,children:[e??j(n)," ",t("small",{children:a})]})}var Qp=()=>[{title:r(`Time
时间`),width:Ln(),cell:e=>t(P,{at:e.time})},{title:r(`Change
操作`),width:130,cell:e=>t("span",{title:e.command,children:j(Mc(e))})},{title:r(`Subject
对象`),ownLine:!0,cell:e=>t(Jc,{row:e})},{title:r(`By
操作者`),share:18,ownLine:!0,cell:e=>t(ba,{of:e})}];function Zp(){let e={subject:v("subject").trim(),principal:v("principal").trim()},n=ge("/v1/audit",e,{on:["audit"]}),o=n.rows?.flatMap(s=>Dc(s,e.subject));return t(M,{title:r(`Audit
审计`),fill:!0,children:[t(he,{children:[t(Pt,{name:"subject",label:r(`Filter by subject
按对象筛选`),main:!0}),t(Pt,{name:"principal",label:r(`Exact user
操作者（全名）`)})]}),t(Jn,{list:{...n,rows:o,data:n.data&&{...n.data,items:o??[]}},label:r(`Audit
审计`),columns:Qp(),keyOf:({seq:s,subject:a=""})=>`${s} ${a}`,empty:r(`No change matches the filter.
没有符合条件的操作。`)})]})}f();f();var Xp=.85;function Ye({used:e,limit:n,text:o}){let s=n>0?Math.min(e/n,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=Xp?"warn":"busy",style:{width:`${s*100}%`}})}),o??`${N(e)} / ${N(n)}`]})}function po(e){let n=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),o=e/1024**n;return`${o.toFixed(n>0&&o<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][n]??""}`}var ya=(e=0)=>`${Math.round(e*100)}%`,Yp=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function ef({steps:e}){return t("span",{class:"spaced",children:e.map(({request:n,state:o,name:s,error:a})=>t("span",{title:a,children:t(O,{state:o,children:[s,j(o),a].filter(Boolean).join(" · ")})},n))})}var tf=()=>[{title:r(`Time
时间`),width:_e,cell:({at:e})=>t(P,{at:e})},{title:r(`Decision
决策`),width:190,cell:({kind:e,nodes:n,want:o})=>`${e==="up"?r(`Scale up
扩容`):r(`Scale down
缩容`)} ${n} → ${o}`},{title:r(`Load
负载`),width:80,show:"minor",cell:({load:e})=>ya(e)},{title:r(`Reason
原因`),cell:({reason:e})=>t(J,{text:e})},{title:r(`Steps
步骤`),cell:ef}];function nf({events:e}){let n=e.flatMap(({steps:o})=>o.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return n===""?null:t(C,{tone:"bad",children:[r(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在提供方释放它们，然后执行：`,{requests:n})," ",t("code",{children:"rota autoscale resume"})]})}function of({settings:e}){let n=R("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,o=s=>n?n.servers[s]+n.workers[s]:0;return t("div",{class:"card padded",children:t(re,{rows:[[r(`Provider
提供方`),e.provider?j(e.provider):r(`off
已关闭`)],[r(`Nodes ready
就绪节点`),n&&String(o("ready_for_jobs"))],[r(`Load
负载`),n&&t(Ye,{used:o("load"),limit:o("capacity")})],[r(`Limits
范围`),e.provider&&r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[r(`Limits by time of day
分时段范围`),e.hours?.map(Yp).join(" · ")],[r(`New nodes per hour
每小时最多新增`),e.max_per_hour],[r(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[r(`Scale up above
扩容阈值`),e.provider&&ya(e.scale_up_at)],[r(`Scale down below
缩容阈值`),e.provider&&ya(e.scale_down_at)],[r(`Window
观察窗口`),e.provider&&Lt(e.window)],[r(`Scale-up cooldown
扩容冷却`),e.provider&&Lt(e.up_cooldown)],[r(`Scale-down cooldown
缩容冷却`),e.provider&&Lt(e.down_cooldown)]]})})}function rf(){let e=R("/v1/autoscale",{on:["node","audit"],every:5e3});return t(M,{title:r(`Autoscaling
自动伸缩`),children:t(X,{of:e,children:({settings:n,events:o})=>t(h,{children:[t(nf,{events:o}),t(ve,{of:e.data}),t(of,{settings:n}),t(A,{title:r(`Decisions
决策`),children:n.provider||o.length>0?t(q,{label:r(`Decisions
决策`),columns:tf(),rows:o,keyOf:({index:s})=>String(s),empty:r(`None yet.
暂无。`)}):t(V,{children:[t("p",{children:r(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}f();H(["off","已关闭"]);var wa=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],sf=["UTC",...Intl.supportedValuesOf("timeZone")];function af({dst:e}){if(!e)return null;let n=e==="gap"?r(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):r(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:n,children:[t(O,{state:"late",children:j(e)}),n]})}var lf=e=>[{title:r(`Due
计划时间`),width:_e,cell:({time:n})=>t(P,{at:n,zone:e})},{title:e,width:230,show:"minor",cell:({time:n})=>t("span",{class:"mono local",children:n})},{title:r(`From now
距现在`),width:130,cell:({time:n})=>t(Rn,{at:n})},{title:r(`Daylight saving
夏令时`),cell:af}];function jr({name:e,label:n,placeholder:o,list:s}){return t("label",{class:"field",children:[n,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:v(e),placeholder:o,spellcheck:!1,autocomplete:"off",onInput:a=>Le({[e]:a.currentTarget.value})})]})}function cf(){let e=v("expr").trim()||wa[0],n=v("tz").trim()||"UTC",{namespace:o,name:s}=Re(v("job").trim()),a=S("/v1/cron",{expr:e,tz:n,namespace:o,job:s,after:v("after").trim(),lang:fe.value}),i=R(a,{every:1e4});return t(M,{title:r(`Cron
Cron`),zone:Z(void 0,n),children:[t("div",{class:"card padded cron",children:[t(jr,{name:"expr",label:r(`Expression
表达式`),placeholder:wa[0]??""}),t(jr,{name:"tz",label:r(`Time zone
时区`),placeholder:n,list:"zones"}),t(jr,{name:"after",label:r(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),/(?<![a-z])h(?![a-z])|~/i.test(e??"")&&t(jr,{name:"job",label:r(`Job, whose name decides H and ~
作业（其名称决定 H 和 ~ 的取值）`),placeholder:"default/backup"}),t("datalist",{id:"zones",children:sf.map(l=>t("option",{value:l},l))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:r(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),wa.map(l=>t("a",{class:"tag mono",href:F({expr:l}),children:l},l))]})]}),t(X,{of:i,children:({words:l,timezone:c,times:m})=>t(A,{title:l,class:"cron-times",children:t(q,{label:r(`Due times
计划时间`),columns:lf(c),rows:m,keyOf:({time:d})=>d,empty:r(`This expression has no future times.
不会再触发。`)})})})]})}f();f();function $r({name:e,path:n,requires:o,after:s}){let a={verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`This cannot be undone. It is refused while a job uses it.
此操作无法撤销。仍有作业使用它时，无法删除。`)}),targets:[{name:e,requires:o,perform:()=>I("DELETE",n)}],onDone:()=>W(s)};return t(E,{action:a})}var Fr=({of:e,text:n})=>e.error?.status===404?t(C,{tone:"info",children:n}):t(de,{of:e}),Er=({file:e})=>t(A,{title:r(`Definition
定义`),class:"source",children:t(Gt,{label:r(`Definition
定义`),text:e.text??""})}),ka=50,mf=()=>[{title:r(`Job
作业`),cell:e=>t(Sn,{id:T(e)})},{title:r(`State
状态`),width:150,cell:e=>t(Ko,{job:e})},{title:r(`Next
下次触发`),width:_e,show:"minor",cell:e=>t(P,{at:e.next,job:T(e)})}];function Dr({ns:e,...n}){let o=S("/v1/jobs",{namespace:e??"*",...n,brief:!0,per_page:ka}),s=R(o,{on:["job"]}),a=s.data?.total??0,i=a>0&&t(h,{children:[a>ka&&t("span",{class:"muted",children:r(`Only the first {n} are shown.
仅显示前 {n} 个。`,{n:ka})}),t("a",{href:S("/ui/jobs",{ns:e,...n}),children:r(`{n} job|{n} jobs
{n} 个作业`,{n:a})})]});return t(A,{title:r(`Jobs that use it
使用它的作业`),actions:i,class:"users",children:[t(de,{of:s}),t(q,{tall:!0,label:r(`Jobs that use it
使用它的作业`),columns:mf(),rows:s.data?.items??(s.error&&[]),keyOf:T,empty:!s.error&&r(`No job uses it.
没有作业使用它。`)})]})}var df=e=>t("a",{class:"name",href:Bt(e),title:e,children:t($e,{id:e})}),uf=()=>[{title:r(`Name
名称`),text:e=>U(T(e)),cell:e=>df(T(e))},{title:r(`Country
国家或地区`),width:110,cell:({country:e})=>t(J,{text:e})},{title:r(`Holiday entries
假日条目`),width:140,show:"minor",cell:({holidays:e=[]})=>N(e.length)},{title:r(`Workday entries
工作日条目`),width:140,show:"minor",cell:({workdays:e=[]})=>N(e.length)},{title:r(`Warning
警告`),cell:({warning:e})=>t(J,{text:e})}];function pf(){let e=ge("/v1/calendars",ct(),{on:["audit"]});return t(M,{title:r(`Calendars
日历`),actions:t(Qt,{of:{new:"calendar"},requires:{to:"apply"},label:r(`New calendar
新建日历`)}),children:[t("p",{class:"description",children:r(`A calendar defines working days and holidays. A schedule refers to it with only_on.
日历定义工作日和假日，计划通过 only_on 引用它。`)}),t(kt,{}),t(Me,{label:r(`Calendars
日历`),list:e,columns:uf(),keyOf:T,empty:r(`There are no calendars.
还没有日历。`)})]})}function ff({id:e}){let n=R(As(e),{on:["audit"]}),{namespace:o,name:s}=Re(e),{calendar:a,file:i}=n.data??{},l={to:"apply",namespace:o},c=i&&t(h,{children:[t(Qt,{of:{calendar:e},requires:l}),t($r,{name:U(e),path:As(e),requires:l,after:"/ui/calendars"})]});return t(M,{title:r(`Calendar {name}
日历 {name}`,{name:U(e)}),actions:c,children:[t(Fr,{of:n,text:r(`This calendar does not exist. It may have been deleted.
此日历不存在，可能已被删除。`)}),a?.warning&&t(C,{tone:"warn",children:t("span",{lang:"en",children:a.warning})}),i&&t(Er,{file:i}),i?t(Dr,{ns:o,calendar:s}):!n.error&&t(Oe,{})]})}f();var va={to:"administer"},hf=({name:e,jobs:n})=>n>0&&!ot.value?.isolated?t("a",{href:S("/ui/jobs",{pool:e}),children:N(n)}):N(n),gf=()=>[{title:r(`Pool
资源池`),cell:({name:e})=>t("a",{class:"name",href:Jt(e),title:e,children:e})},{title:r(`In use
已使用`),cell:({used:e,limit:n})=>t(Ye,{used:e,limit:n})},{title:r(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:n})=>N(Math.max(n-e,0))},{title:r(`Jobs
作业`),width:110,cell:hf}];function bf(){let e=R("/v1/pools?per_page=1000",{on:["pool"]});return t(M,{title:r(`Pools
资源池`),actions:t(Qt,{of:{new:"pool"},requires:va,label:r(`New pool
新建资源池`)}),fill:!0,children:[t("p",{class:"description",children:r(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(de,{of:e}),t(q,{main:!0,label:r(`Pools
资源池`),columns:gf(),rows:e.data?.items??(e.error&&[]),keyOf:({name:n})=>n,empty:!e.error&&r(`There are no pools.
还没有资源池。`)})]})}function yf({name:e}){let n=R(Ps(e),{on:["pool"]}),{pool:o,file:s}=n.data??{},a=o&&t(h,{children:[t(Qt,{of:{pool:e},requires:va}),t($r,{name:e,path:Ps(e),requires:va,after:"/ui/pools"})]});return t(M,{title:r(`Pool {name}
资源池 {name}`,{name:e}),actions:a,children:[t(Fr,{of:n,text:r(`This pool does not exist. It may have been deleted.
此资源池不存在，可能已被删除。`)}),o&&t(re,{rows:[[r(`In use
已使用`),t(Ye,{used:o.used,limit:o.limit})]]}),s&&t(Er,{file:s}),o?t(Dr,{pool:e}):!n.error&&t(Oe,{})]})}f();f();var Bc={node_lost:"节点失联",no_leader:"集群没有主节点",clock_off:"时钟有偏差",disk_full:"磁盘空间不足",receiver_failing:"无法向通知接收方发送消息",node_faulty:"节点无法启动任务",scaling_stuck:"自动伸缩停滞",node_behind:"节点的状态落后",name_conflict:"多个节点使用同一名称",node_awaited:"有作业在无限期等待一个失联的节点",node_out_of_service:"节点长期停用",node_failing:"节点上的作业全部失败",no_ready_node:"没有就绪的节点",voter_lost:"有投票节点无法访问",voter_off:"停用的投票节点长期无法访问",state_differs:"服务器之间的状态不一致",spent_times:"时钟回拨后，部分计划时间不会再次运行",output_copies:"输出副本滞后或无法保存",slow_disk:"磁盘写入缓慢",elections:"主节点选举过于频繁",backup:"备份失败或缺失",upgrade:"日志格式无法升级",crash_loop:"agent 反复崩溃",certificate:"证书即将过期或已过期",token:"令牌即将过期或已过期",bulk_pause:"批量暂停仍未结束",quota_full:"命名空间的配额已满",job_failing:"作业持续失败",job_missed:"作业错过了计划时间",job_paused:"作业长期暂停",schedule_ends:"作业的计划即将结束",run_waiting:"运行等待过久",run_blocked:"运行受阻",run_slow:"运行缓慢",shard_failed:"运行中有分片失败",work_undone:"有计划时间的工作未完成",long_task:"任务的运行时间远超平常",approval:"审批等待过久",poll:"轮询等待过久",awaited_run:"等待其他运行过久",backfill_blocked:"回填队列受阻",notify_failing:"notify 块的通知发送失败",heartbeat_withheld:"心跳已暂停发送",calendar_ends:"日历缺少未来的日期",no_executor:"应用没有已注册的执行器",no_app:"作业所需的执行器应用未声明",no_secret:"所需的机密不存在或不可用",no_node:"没有节点满足作业的要求",pool_too_small:"资源池小于任务所需",quota_too_small:"命名空间的配额小于任务所需",broken_link:"作业依赖的另一个作业不存在或不可用",upstream_idle:"作业依赖的另一个作业目前不运行",upstream_unscheduled:"上游作业已没有计划",unscheduled_wait:"所等待的作业没有相应的计划",successes_dropped:"任务与参数的组合过多，最早的成功记录已被丢弃",never_due:"作业永远不会到期",no_receiver:"命名空间没有通知接收方",path_trigger:"路径触发器无法读取目录或提交运行",boot_trigger:"开机触发器无法提交运行",reload:"重新加载配置被拒绝",schedule:"主节点无法计算作业的计划时间",call_refused:"对作业的调用被拒绝",worker_refused:"工作节点被拒绝加入",snapshot:"节点无法写入快照",setting:"agent 的配置项引用了本机没有的内容",key_file:"密钥文件缺少所需的密钥",storage:"节点无法保存任务的文件",fence:"主节点无法强制关闭失联的节点",gossip:"gossip 无法到达其他服务器",archive_gap:"服务器的归档不完整",archive_loss:"部分归档记录已丢失"};function qc({problem:e="",subject:n="",node:o,job:s,text:a}){if(!Object.hasOwn(Bc,e))return a;let i=!["",o,s,e].includes(n)&&!n.startsWith("group/");return`${Bc[e]??""}${i?`：${n}`:""}`}H(["leader","主节点"]);function wf({from:e,until:n,restarted:o}){let s=oe($(n)-$(e)),a=o?r(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):r(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:$(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var xa=[["leader","leader_elected,leader_transferred"],["node","node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],["problem","problem_started,problem_ended"],["cluster","format_raised,clock_set,backup_restored"]];function kf(e,n){let{from:o,to:s,problem:a,text:i,kind:l}=e;return n==="problem"?fe.value==="zh"?qc(e):`${j(a??"")}: ${i}`:l==="agent_crashed"?r(`Restarted after a crash, a kill or a power cut
在崩溃、被强制终止或断电后重新启动`):o?s?`${o} → ${s}`:l==="backup_restored"?r(`Backup of {from}
{from} 的备份`,{from:o}):r(`Previously {from}
此前为 {from}`,{from:o}):""}function vf(e){let{seq:n,at:o,kind:s,node:a="",namespace:i,job:l,more:c=0,more_nodes:m=[]}=e,d=xa.find(([,g])=>g.split(",").includes(s))?.[0]??"cluster",u=c>0&&r(`Other workers: {more} ({names})
另有 {more} 个工作节点（{names}）`,{more:c,names:m.join(", ")+(c>m.length?", …":"")}),p=[kf(e,d),u].filter(Boolean).join(" · ");return{id:`history ${n}`,at:$(o),kind:d,state:s,subject:a,detail:p,original:d==="problem"?e.text:void 0,job:i&&l?T({namespace:i,job:l}):void 0}}var xf=()=>[{title:r(`Time
时间`),width:_e,cell:({at:e,job:n})=>t(P,{at:e,job:n})},{title:r(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>j(e)},{title:r(`Event
事件`),width:170,cell:({state:e})=>t(O,{state:e})},{title:r(`Subject
对象`),share:16,cell:({subject:e,job:n})=>n?t(st,{id:n}):e?t(zt,{names:[e]}):t(Ce,{})},{title:r(`Details
详情`),cell:({subject:e,job:n,detail:o,original:s})=>t(J,{text:[n&&e,o].filter(Boolean).join(" · "),original:s,job:n})},{title:r(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(ee,{id:e})}],Tf="draining,maintenance,standby,faulty";function Cf(){let e=xa.find(([u])=>u===v("kind"))?.[1],n=R(S("/v1/cluster-events",{kinds:e,per_page:1e3}),{on:["leader","node"],every:5e3}),o=R("/v1/outages",{on:["leader"],every:1e4}),s=R("/v1/nodes?role=server&per_page=1000",{on:["node"]}),a=R(`/v1/nodes?role=worker&state=${Tf}&per_page=1000`,{on:["node"]}),i=R("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),l=[n,o,s,a,i],[c]=[n.data,o.data,i.data].sort((u,p)=>$(p?.incomplete?.complete_from)-$(u?.incomplete?.complete_from)),m=[...n.data?.items.map(vf)??[],...Ci.value,...o.data?.items.map(wf)??[],...[s,a].flatMap(({data:u})=>u?.items??[]).filter(u=>Ri(u.set_status,u)).map(u=>_i(u,u.set_status)),...i.data?.items.map(u=>Si(u))??[]],d=[...new Map(m.map(u=>[u.id,u])).values()].filter(({kind:u})=>!v("kind")||u===v("kind")).sort((u,p)=>p.at-u.at);return t(M,{title:r(`Events
事件`),fill:!0,children:[t(he,{children:[t(Ve,{name:"kind",label:r(`Kind
类型`),all:r(`Any kind
所有类型`),words:[...xa.map(([u])=>u),"notification"]}),t("span",{class:"muted",children:r(`Delivered notifications and earlier drains appear only if this tab has seen them.
已送达的通知和较早的排空操作仅在本标签页观察到时才会显示。`)})]}),t(de,{of:l.find(({error:u})=>u)??{}}),t(ve,{of:c}),t(q,{main:!0,label:r(`Events
事件`),columns:xf(),rows:l.every(({data:u,error:p})=>u??p)?d:void 0,keyOf:({id:u})=>u,empty:r(`There are no events.
没有事件。`)})]})}f();f();function zc({name:e,label:n}){let o=Z(),s=rt(v(e),ke()),a=({currentTarget:{value:l}})=>{let c=rt(`${l}Z`,0);c&&Le({...Ui,[e]:ht(Oi(c,o))})},i=s?ze(s,o).slice(0,16):"";return t("input",{type:"datetime-local",name:e,"aria-label":n,defaultValue:i,onChange:a},`${o} ${wn.value}`)}var Wc=["-1h","-12h","-24h","-7d","-30d"];function zn({usual:e=""}){let n=v("from")||e,o=v("to")!==""||n!==""&&!Wc.includes(n),s=a=>{let i=rt(n,ke())||rt("-24h",ke()),l=c=>ht(Math.ceil(c/6e4)*6e4);W(on(a==="custom"?{from:l(i),to:l(ke())}:{from:a,to:null}))};return t(h,{children:[t("select",{name:"period","aria-label":r(`Period
时间范围`),value:o?"custom":n,onChange:a=>s(a.currentTarget.value),children:[!e&&t("option",{value:"",children:r(`Any time
不限时间`)}),Wc.map(a=>t("option",{value:a,children:r(`Last {duration}
最近{duration}`,{duration:oe(je(a))})},a)),t("option",{value:"custom",children:r(`Custom range
自定义…`)})]}),o&&t("span",{class:"range",children:[t(zc,{name:"from",label:r(`From
从`)}),"–",t(zc,{name:"to",label:r(`To
到`)})]})]})}var Hc="-24h",Ta=3,Uc=50;function Ca({report:e,filter:n,children:o}){if(e.truncated)return t("span",{children:o});let a={...{ns:v("ns"),job:v("job"),q:v("q"),label:_t("label")},failure_group:"any",by:"ended",from:e.from,to:e.to,...n};return t("a",{href:S("/ui/runs",a),children:o})}var Vc=e=>r(`{n} failed run|{n} failed runs
{n} 次失败的运行`,{n:e}),_f=(e,n)=>[{title:r(`State
状态`),width:136,cell:o=>o.failing?t(O,{state:"failing"}):t(O,{state:"none",children:r(`past failure
过去的失败`)})},{title:r(`Failed runs
失败的运行`),width:100,show:"minor",cell:({namespace:o,job:s,runs:a})=>t(Ca,{report:e,filter:{failure_group:n.id,ns:o,job:s},children:N(a)})}];function Rf({report:e,group:n}){let{id:o,jobs:s,failure:a}=n,i=v("open")===o,l=s.filter(({failing:m})=>m).map(cl),c=l.length>1&&t(E,{action:{...Qo(l),verb:r(`Retry all failing jobs
重试仍在失败的作业`)}});return t(A,{title:n.retry_cancelled?r(`The run failed, and its retry was cancelled
运行失败，且其重试已被取消`):t(ml,{jobs:s}),actions:c,class:"failure",children:[t("p",{class:"spaced muted",children:[t(Ca,{report:e,filter:{failure_group:o},children:Vc(n.runs)}),t("span",{children:r(`{n} job|{n} jobs
{n} 个作业`,{n:s.length})}),n.runs>1&&t("span",{children:[t(P,{at:n.first_at})," – ",t(P,{at:n.last_at})]}),!!a?.exit_code&&n.error_line&&t("span",{children:r(`exit code {code}
退出码 {code}`,{code:String(a.exit_code)})}),a?.kind!=="exit"&&s.length===1&&t("span",{class:"error-line",children:s[0]?.error_line})]}),t(dl,{jobs:i?s:s.slice(0,Ta),more:_f(e,n)}),s.length>Ta&&t("div",{class:"card-foot",children:t("button",{class:"link","aria-expanded":i,onClick:()=>W(F({open:i?null:o})),children:i?r(`Show fewer
收起`):r(`Show {n} more
显示其余 {n} 项`,{n:s.length-Ta})})})]})}function Sf({report:e}){let n=Ae("groups")||Uc;return t(h,{children:[t(ve,{of:e}),e.truncated&&t(C,{tone:"warn",children:r(`Only the newest {n} failures are counted. Choose a shorter period for the others.
只统计了最近的 {n} 次失败。请选择更短的时段以查看其余的失败。`,{n:e.runs})}),e.runs===0&&t(V,{children:e.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`No run has failed in this period.
此时段内没有失败的运行。`)}),e.groups.slice(0,n).map(o=>t(Rf,{report:e,group:o},o.id)),e.groups.length>n&&t("button",{onClick:()=>W(F({groups:n+Uc})),children:r(`Show more causes
显示更多原因`)})]})}function Pf(){let e=S("/v1/failures",{...Ke(),from:v("from")||Hc,to:v("to")}),n=R(e,{on:["run"]}),o=n.data,s=!!o?.runs&&t("span",{class:"spaced muted",children:[t(Ca,{report:o,children:Vc(o.runs)}),r(`{n} cause|{n} causes
{n} 种原因`,{n:o.groups.length})]});return t(M,{title:r(`Failures
失败`),aside:s,children:[t(he,{children:[t(bt,{}),t(zn,{usual:Hc})]}),t(X,{of:n,children:a=>t(Sf,{report:a})})]})}f();f();function Kc(e,n){return e.length>0&&t("span",{class:"spaced",children:[...new Set(e)].map(o=>t("a",{href:n(o),children:o},o))})}function Gc({namespace:e,spec:n}){let o=n?.schedules?.flatMap(({only_on:a})=>a?.replace(/\.\w+$/,"")??[])??[],s=n?.tasks.flatMap(({pools:a=[]})=>a.map(({name:i})=>i))??[];return[[r(`Calendars
日历`),Kc(o,a=>Bt(T({namespace:e,name:a})))],[r(`Pools
资源池`),Kc(s,Jt)]]}f();f();f();var Xc=nu(Zc(),1);var Lf=/[\x00-\x08\x0a-\x1f]/g,Ir=e=>e.replace(Lf,n=>String.fromCharCode(9216+n.charCodeAt(0))),Of=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function Xt({text:e}){return e.includes("\x1B[")?t(h,{children:Xc.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:n,fg:o,decorations:s},a)=>t("span",{"data-colour":Of(o),class:s.includes("bold")?"bold":void 0,children:Ir(n)},a))}):t(h,{children:Ir(e)})}f();f();f();var Nf=/[^\r]{1,1000}/gu;function Yc(e){return e.streams.map(n=>({...n,lines:e.lines.filter(({stream:o})=>o===n.stream)}))}function jf(e){let n=[],o,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,n.at(-1)?.time??0),d=c.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(Nf)??[""]).forEach((p,g)=>n.push({stream:a,offset:i,piece:g,time:m,text:p}))};for(let a of e.flatMap(i=>i.lines))o=o?{...o,text:o.text+a.text}:a,a.text.endsWith(`
`)&&(s(o),o=void 0);return o&&s(o),n}function $f(e,{offset:n,first:o,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=n>o&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var Mr=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(n){this.streams.clear(),this.sizes.clear(),this.append(n)}append(n){let o=this.streams.size===0;for(let s of Yc(n)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,em(i?[...a,s]:[s],"oldest")),o=!0)}o&&this.merge()}prepend(n,o){let s=this.streams.get(n)??[],a=o.flatMap(Yc),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(n,em([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let n=this.ranges.map(d=>{let u=this.streams.get(d.stream)??[];return{...d,rows:$f(jf(u),d,u)}}),o=n.filter(({offset:d,first:u})=>d>u).map(({stream:d,rows:u})=>({stream:d,time:u[0]?.time??0})),s=n.filter(({next:d,size:u})=>d<u).map(({stream:d,rows:u})=>({stream:d,time:u.at(-1)?.time??1/0})),[a]=o.sort((d,u)=>u.time-d.time),[i]=s.sort((d,u)=>d.time-u.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:d})=>l>c||d>=l&&d<=c;this.rows=n.flatMap(({rows:d})=>d.filter(m)).sort((d,u)=>d.time-u.time)}get ranges(){return[...this.streams].map(([n,o])=>({stream:n,offset:o[0]?.offset??0,next:o.at(-1)?.next??0,first:o.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(n)??0}))}get extent(){let n=o=>this.ranges.reduce((s,a)=>s+Math.max(o(a),0),0);return{before:n(o=>o.offset-o.first),behind:n(o=>o.size-o.next),size:n(o=>o.size)}}};function em(e,n){let o=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(o()>1048576||s()>2e4);)e.splice(n==="oldest"?0:-1,1);return e}var Ff=32768,Ra=65536,Ef=8192,Df=4*Ra,fo=({run:e,...n},o={})=>ie(e,"/logs",{...n,...o}),Jr=class{constructor(n){this.ref=n}ref;buffer=new Mr;missing="";tailOnly=!1;async read(n){let o=await Lo(fo(this.ref,{format:"lines",limit:Ra,...n}));return this.missing=o.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=o.headers.get("X-Rota-Log-Source")==="tail",await o.json()}async toEnd(){this.buffer.reset(await this.read({tail:Ff}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:n,offset:o,time:s}){let a=n==="both"?{offset:0}:{[`${n}_offset`]:Math.max(o-Ef,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(n){if(this.tailOnly||n&&this.buffer.extent.behind>Df)return this.toEnd();let o=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...o,stream:s&&!n?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let n=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!n)return;let{stream:o,offset:s,first:a}=n,i=[];for(let l=Math.max(a,s-Ra);l<s;){let c=await this.read({stream:o,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(o,i)}};var If=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&"),Br=({text:e,regexp:n})=>n?e:If(e);function qr({grep:e,ignore_case:n}){if(!/[*+?{(]/.test(e.replace(/\\./g,"")))try{return new RegExp(e,n?"iu":"u")}catch{return}}async function zr(e,n,o,s,a){let i=async(u={})=>{let p=await Lo(fo(e,{...n,...u}),{signal:s});return{...await p.json(),missing:p.headers.get("X-Rota-Log-Missing")??""}},l=a??await i(),c=[...l.lines],m=new Map(l.streams.map(({stream:u,size:p})=>[u,p])),d=({stream:u,next:p,size:g})=>u!=="both"&&p<Math.min(m.get(u)??0,g);for(;c.length<=o&&l.streams.some(d);){if(l=await i(Object.fromEntries(l.streams.map(({stream:u,next:p})=>[`${u}_offset`,p]))),l.streams[0]?.stream==="both")return{lines:c,limited:!1,missing:r(`The node became unreachable during the search.
节点在搜索期间变得无法访问。`)};c.push(...l.lines)}return{lines:c.slice(0,o),limited:c.length>o,missing:l.missing??""}}function tm(e,n){let o=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=n?.exec(o);if(!s)return[o.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${o.slice(s.index-40,s.index)}`:o.slice(0,s.index),s[0],o.slice(a,a+1e3)]}function Wr({line:e,pattern:n}){let[o,s,a]=tm(e,n);return t("bdi",{children:[t(Xt,{text:o}),s&&t("mark",{children:t(Xt,{text:s})}),t(Xt,{text:a})]})}f();var Sa=({stream:e,offset:n,time:o})=>`${e},${n},${o??""}`;function nm(e){let[,n,o,s=""]=/^(stdout|stderr|both),(\d{1,15}),(.*)$/.exec(e)??[];if(n)return{stream:n,offset:Number(o),time:Date.parse(s)?s:null}}var Hr=(e,n)=>e.stream===n?.stream&&e.offset===n.offset,om=(e,n)=>e.findLastIndex(o=>Hr(o,n)&&o.piece===n.piece&&(o.start??0)<=(n.start??0));function rm(e,{stream:n,offset:o},s=""){let a=e.findLastIndex(d=>d.stream===n&&d.offset<=o),i=e[a];if(!i)return-1;let l=Math.min(Math.floor((o-i.offset)/1e3),i.piece),c=e.findIndex(d=>Hr(d,i)&&d.piece===l),m=e.slice(c,a+1).findIndex(d=>d.text.toLowerCase().includes(s.toLowerCase()));return c+Math.max(m,0)}f();var Wn=20,ho=1e4,Ur=5e3,Jf=20,Bf=500,Vr=class{constructor(n){this.request=n}request;result={state:"searching",hits:[],runs:0,searchedRuns:0,searchedAttempts:0,gaps:[],gapCount:0,truncated:0};abort=new AbortController;stop(){this.end("stopped")}end(n,o=""){this.result.state==="searching"&&([this.result.state,this.result.error]=[n,o],this.abort.abort())}async run(){try{let n=await this.listRuns();this.result.runs=n.length;for(let o of n)await this.searchRun(o),this.result.searchedRuns++;this.end("done")}catch(n){this.end("failed",Y(n).message)}}async listRuns(){let{namespace:n,name:o}=Re(this.request.job),{runs:s}=this.request,a=$(this.request.since),i=[],l;do{let c=S("/v1/runs",{namespace:n,job:o,per_page:Math.min(s+Wn,Bf),page_token:l}),{items:m,next_page_token:d,incomplete:u}=await eo(c,this.abort.signal),p=m.filter(b=>b.started_at&&(!b.ended_at||$(b.ended_at)>=a));i.push(...p.map(({id:b,started_at:y})=>({id:b,started_at:y})));let g=m.at(-1);l=g?.archived&&$(g.ended_at)<a?void 0:d,this.result.hasOlderRuns=i.length>s,this.result.incomplete=!this.result.hasOlderRuns&&$(u?.complete_from)>a?u:void 0}while(l&&!this.result.hasOlderRuns);return i.slice(0,s)}get query(){let{grep:n,ignore_case:o,stream:s,since:a}=this.request;return{grep:n,ignore_case:o,stream:s,since:a}}async searchRun(n){let{result:o,abort:s}=this,a;do{let i=ie(n.id,"/matches",{...this.query,task:this.request.task,page_token:a}),l=await eo(i,s.signal).catch(c=>{if(Y(c).status!==404)throw c});if(!l)return;o.calledRun??=l.called_run_id,o.truncated+=l.truncated??0,o.searchedAttempts+=l.searched-l.attempts.length;for(let c of l.attempts)await this.finishAttempt(n,c);a=l.next_page_token}while(a)}async finishAttempt(n,o){let{task:s,shard:a,attempt:i}=o,l={run:n,task:s,shard:a,attempt:i,name:o.sharded||o.name?`${s}/${o.name??a}`:s},{lines:c,missing:m}=await zr({run:n.id,task:s,shard:a,attempt:i},this.query,Ur+1,this.abort.signal,o).catch(d=>({lines:o.lines,missing:Y(d).message}));this.abort.signal.throwIfAborted(),this.record(l,c,m),this.abort.signal.throwIfAborted()}record(n,o,s){let{result:a}=this;a.searchedAttempts++,s&&a.gapCount++,s&&a.gaps.length<Jf&&(a.gaps=[...a.gaps,{source:n,why:s}]);let i=Ur-a.hits.length;o.length>0&&(a.hits=[...a.hits,...o.slice(0,i).map(l=>({source:n,line:l}))]),o.length>i&&this.end("limited")}};f();H(["off","已关闭"]);var am=["-1h","-24h","-7d","-30d"],sm=["grep","regexp","ignore_case","task","stream","since","runs"];function Pa({name:e,label:n,all:o,values:s,textOf:a=String}){return t("select",{name:e,"aria-label":n,children:[t("option",{value:"",children:o}),[...new Set([...s,v(e)])].filter(Boolean).map(i=>t("option",{value:i,selected:i===v(e),children:a(i)},i))]})}var qf=e=>am.includes(e)?r(`Last {duration}
最近{duration}`,{duration:oe(je(e))}):e;function im({job:e,onRepeat:n}){let o=a=>{a.preventDefault();let i=new FormData(a.currentTarget),l=Object.fromEntries(sm.map(c=>[c,i.get(c)??""]));sm.every(c=>l[c]===v(c))?n():W(F(l))},s=e?.spec?.tasks.map(({name:a})=>a)??[];return t("form",{class:"filters log-search",role:"search",onSubmit:o,children:[t("input",{type:"search",name:"grep","data-key":"/",required:!0,"aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),spellcheck:!1,autocomplete:"off",defaultValue:v("grep")}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"ignore_case",value:"true",defaultChecked:v("ignore_case")==="true"}),r(`Ignore case
忽略大小写`)]}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"regexp",value:"true",defaultChecked:v("regexp")==="true"}),r(`Regular expression
正则表达式`)]}),t(Pa,{name:"task",label:r(`Task
任务`),all:r(`All tasks
全部任务`),values:s}),t(Pa,{name:"stream",label:r(`Stream
输出流`),all:r(`Both streams
两个输出流`),values:["stdout","stderr"]}),t(Pa,{name:"since",label:r(`Period
时间范围`),all:r(`Any time
不限时间`),values:am,textOf:qf}),t("label",{class:"check",title:r(`By default, the newest {n} runs are searched, or all runs of the period.
默认搜索最近 {n} 次运行，或所选时间范围内的所有运行。`,{n:Wn}),children:[r(`Newest runs
最近运行次数`),t("input",{type:"number",name:"runs",min:1,max:ho,defaultValue:v("runs")})]}),t("button",{type:"submit",class:"primary",children:r(`Search
搜索`)})]})}var zf=200;function Wf(e){let n=Math.min(Ae("runs"),ho)||(v("since")?ho:Wn),o=Br({text:v("grep"),regexp:v("regexp")==="true"}),[s,a,i]=[v("task"),v("stream"),v("since")];return{job:e,runs:n,grep:o,task:s,stream:a,since:i,ignore_case:v("ignore_case")==="true"}}var Kr;function Hf(e){let n=JSON.parse(e);if(!n.grep)return;if(Kr?.key===e&&Kr.visit!==wn.peek())return Kr.search;let o=rt(n.since??"",ke()),s=new Vr({...n,since:o?ht(o):n.since});return s.run(),s}function Uf(e,n){let[o,s]=_(),[,a]=_(0);return pe(()=>{let i=Hf(e),l=wn.peek();if(s(i),!i)return;let c=setInterval(()=>{i.result.state!=="searching"&&clearInterval(c),a(m=>m+1)},zf);return()=>{clearInterval(c),i.stop(),Kr={key:e,visit:l,search:i}}},[e,n]),o}var Gr=({run:e,task:n,shard:o,attempt:s},a)=>we(e.id,{task:n,shard:o,attempt:s,line:a});function Vf({request:e,result:{hits:n,state:o}}){let s=ye(()=>qr(e),[e]),a=[{title:r(`Time
时间`),width:_e,cell:({source:c,line:m})=>t(P,{at:m.time??c.run.started_at,job:e.job})},{title:r(`Run
运行`),width:140,show:"minor",cell:({source:c})=>t("span",{class:"mono",children:Fs(c.run.id)})},{title:r(`Task
任务`),share:20,cell:({source:c})=>t(cn,{name:c.name,number:c.attempt})},{title:r(`Line
行`),cell:({source:c,line:m})=>t("a",{class:"hit",href:Gr(c,Sa(m)),children:m.text.trim()?t(Wr,{line:m.text,pattern:s}):r(`(empty line)
（空行）`)})}],i=({source:c,line:m})=>`${Gr(c)} ${Sa(m)}`,l=o==="searching"?r(`Searching…
正在搜索…`):r(`No line matches in the output that was searched.
已搜索的输出中没有匹配的行。`);return t(q,{label:r(`Matches
匹配项`),tall:!0,columns:a,rows:n,keyOf:i,empty:l})}function Kf({result:{gaps:e,gapCount:n}}){return t(C,{tone:"warn",children:t("details",{open:n<=3,children:[t("summary",{children:r(`The output of {n} attempt was not searched completely.|The output of {n} attempts was not searched completely.
有 {n} 次尝试的输出未能完整搜索。`,{n})}),e.map(({source:o,why:s})=>t("p",{children:[t("a",{href:Gr(o),children:`${Fs(o.run.id)} ${o.name} #${o.attempt}`}),": ",s]},Gr(o))),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})})}function Gf({request:e,result:n}){let{state:o,truncated:s,calledRun:a}=n;return t(h,{children:[o==="failed"&&t(C,{tone:"bad",children:n.error}),o==="stopped"&&t(C,{tone:"warn",children:r(`The search was stopped, so more lines may match.
搜索已停止，可能还有其他匹配的行。`)}),o==="limited"&&t(C,{tone:"warn",children:r(`The search ended after {n} lines. Narrow it to see the others.
搜索在找到 {n} 行后结束。请缩小范围以查看其余的行。`,{n:Ur})}),n.gapCount>0&&t(Kf,{result:n}),s>0&&t(C,{tone:"info",children:r(`The beginning of some output was dropped because of output_limit, and was not searched (attempts: {n}).
部分输出的开头因 output_limit 已被丢弃，未被搜索（{n} 次尝试）。`,{n:s})}),n.hasOlderRuns&&t(C,{tone:"info",children:r(`Older runs are not searched, because the limit is {n}.
搜索上限为 {n} 次运行，更早的运行未被搜索。`,{n:e.runs})}),t(ve,{of:n}),a&&t(C,{tone:"info",children:[r(`Called runs are not searched. Search the job of such a run instead:
被调用的运行不在搜索范围内。请改为搜索其所属的作业：`)," ",t(ee,{id:a})]})]})}function Qf({request:e,result:n,onStop:o}){let{hits:s,searchedRuns:a,runs:i,searchedAttempts:l,state:c}=n,m=t(h,{children:[t("small",{role:"status","aria-busy":c==="searching",children:r(`Runs searched: {done} of {runs}. Attempts searched: {attempts}.
已搜索 {done} / {runs} 次运行，共 {attempts} 次尝试。`,{done:a,runs:i,attempts:l})}),c==="searching"&&t("button",{onClick:o,children:r(`Stop
停止`)})]});return t(A,{title:r(`Matching lines: {count}
匹配的行数：{count}`,{count:s.length}),actions:m,class:"hits",children:[t(Gf,{request:e,result:n}),(c!=="failed"||s.length>0)&&t(Vf,{request:e,result:n})]})}function lm({id:e,job:n}){let[o,s]=_(0),a=Uf(JSON.stringify(Wf(e)),o);return t(h,{children:[t(im,{job:n,onRepeat:()=>s(o+1)},wn.value),a?t(Qf,{request:a.request,result:{...a.result},onStop:()=>a.stop()}):t(V,{children:r(`Search the output of the job's newest {n} runs, or of a period.
搜索此作业最近 {n} 次运行或某个时间范围内的输出。`,{n:Wn})})]})}f();f();var Qr=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"];function Zf({job:e}){let n=T(e),o=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return!e.first&&!e.note&&o===0?null:t("p",{children:[U(n),": ",t(P,{at:e.first,job:n})," – ",t(P,{at:e.last,job:n})," ",o>0&&r(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:o})," ",yt(e.note??"",n)]})}function Xf({time:e}){let n=T(e),o=e.marks_done?r(`It is marked as done.
将标记为完成。`):e.resumes?r(`Its run is resumed.
将继续原运行。`):r(`It gets a new run.
将启动新的运行。`);return t("p",{children:[t(O,{state:e.state})," ",U(n)," ",t(P,{at:e.time,job:n})," ",t("strong",{children:e.left_out?r(`Left out:
已略过：`):o})," ",yt(e.left_out??"",n)," ",e.may_have_run&&r(`Its result was lost, so its work may have been done.
其结果已丢失，工作可能已经完成。`)]})}function Yf(e,n,{from:o,to:s,queued:a,times:i=[]}){let l=m=>T(m)===n&&$(m.time)>=$(o)&&$(m.time)<$(s),c=e.times.filter(m=>l(m)&&m.left_out).length;e.jobs=e.jobs.map(m=>T(m)===n?{...m,left_out:m.left_out-c,queued:Math.max(m.queued-a+c,0)}:m),e.times=[...i,...e.times.filter(m=>!l(m))],e.marked+=a}async function mm(e,n){let o=await e({dry_run:!0}),s=o.questions?.filter(m=>!!m)??[],a={jobs:o.jobs,times:o.times??[],questions:[...s],others:[],marked:0},i=[],l=o.jobs;for(let m of s){let d=Yo(m,n);if(!d)continue;let u=p=>T(p)!==T(m);try{let p=(D,z)=>{a.times=a.times.filter(ae=>ae.run_id!==D),a.others.push(t("p",{children:[r(`This run is retried:
将重试此运行：`)," ",t(ee,{id:D})]}),z.effect),i.push(()=>z.start().then(()=>1))};if(d.rebuilds){for(let D of d.rebuilds)p(D.run_id,Bs(m,d,D,{update:!0}));continue}if(d.run_id){let D=await Nt(d.run_id,or({update:!0},d),n);a.questions.push(...D.questions),p(d.run_id,D);continue}let{latest:g,...b}=or({},d),y=d.answer==="done",k={namespace:m.namespace,job:m.name},w=D=>e({...d.range??m.range,again:g,dry_run:D},y?{done:y}:b,k),L=await w(!0);if(y){Yf(a,T(m),L),i.push(()=>w(!1).then(()=>0));continue}a.jobs=[...L.jobs,...a.jobs.filter(u)],a.times=[...L.times??[],...a.times.filter(u)],l=l.filter(u),i.push(async()=>(await w(!1)).queued)}catch(p){a.others.push(St(p)),i.unshift(()=>Promise.reject(Y(p)))}}return l.some(({queued:m})=>m>0)&&i.push(async()=>(await e({})).queued),{...a,start:async()=>{let m=0;for(let d of i)m+=await d();if(m>0)return m;if(a.marked>0)return Is();throw a.questions.length>0?new Ot:Js(a.jobs[0]?.note)}}}function go({of:e}){let n=e.flatMap(i=>i.jobs),o=e.flatMap(i=>i.times).sort((i,l)=>+!i.left_out-+!l.left_out),s=i=>n.reduce((l,c)=>l+(c[i]??0),0),a=e.reduce((i,l)=>i+l.marked,0);return t(h,{children:[t(er,{of:e.flatMap(i=>i.questions)}),t("p",{children:[a>0&&t(Ms,{n:a})," ",(a===0||s("queued")>0)&&t("strong",{children:r(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:s("queued")})})," ",s("left_out")>0&&r(`Times that are left out: {n}.
略过的时间：{n} 个。`,{n:s("left_out")})," ",s("covered")>0&&r(`Times whose work a later run has done: {n}.
工作已由之后的运行完成的时间：{n} 个。`,{n:s("covered")})]}),e.flatMap(i=>i.others),n.slice(0,Ze).map((i,l)=>t(Zf,{job:i},l)),n.length>Ze&&r(`and {n} more
另有 {n} 项`,{n:n.length-Ze}),n[0]?.part&&t($n,{plan:n[0].part}),o.slice(0,Ze).map((i,l)=>t(Xf,{time:i},l)),o.length>Ze&&r(`Only the first {n} times are listed.
仅列出前 {n} 个时间。`,{n:Ze})]})}var dm=(e,n)=>mm((o,s,a)=>I("POST",S("/v1/heal",{...e,...o,...a}),s),n);function Aa(e,n,o,s){let a={...pm(n,Z(e)),...o};return mm((i,l)=>I("POST",Q(e,"/backfill",{...a,...i}),l?.done?l:{...s,...l}),n)}var bo=e=>e>0?r(`{n} run was queued.|{n} runs were queued.
已将 {n} 次运行加入队列。`,{n:e}):"",um=()=>t("p",{children:r(`Makes up each time with the current version, oldest first. A run that has partly succeeded is resumed.
按当前版本，从早到晚补跑每个时间。已部分成功的运行将从中断处继续。`)}),yo=e=>e.schedules.length>0||!!e.after,Zr=({zone:e,period:n})=>t(h,{children:[t("div",{class:"columns",children:[t(Ns,{name:"from",label:r(`From
从`),zone:e,initial:n?.from,required:!0}),t(Ns,{name:"to",label:r(`Until
至`),zone:e,initial:n?.to,hint:r(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(G,{name:"parallel",type:"number",min:1,placeholder:"1",label:r(`Concurrent runs
并发运行数`),hint:r(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),pm=(e,n)=>({from:js(e,"from",n),to:js(e,"to",n),parallel:B(e,"parallel")});function fm(e){let n=T(e),o=Z(n),s=e.spec?.params??[],a=l=>{let c=B(l,"times");return Aa(n,l,{again:c==="again",failed:c==="failed"},{params:Mo(l)})},i=async l=>(await a(l)).start();return{verb:r(`Backfill
回填`),effect:bo,icon:"play",body:t(h,{children:[t("p",{children:r(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(Zr,{zone:o}),t(ce,{name:"times",label:r(`Times to run
要运行的时间`),options:[["",r(`Times that have had no run
尚未运行的时间`)],["failed",r(`Times whose latest run failed
最近一次运行失败的时间`)],["again",r(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(Io,{params:s}),t(ut,{dryRun:async l=>t(go,{of:[await a(l)]})})]}),targets:yo(e)?[{name:U(n),requires:qt(n),perform:i}]:[]}}var hm=e=>({verb:r(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:r(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),effect:n=>r(`{n} time was removed from the queue.|{n} times were removed from the queue.
已从队列中移除 {n} 个时间。`,{n}),targets:[{name:U(e),requires:qt(e),perform:async()=>(await I("DELETE",Q(e,"/backfill"))).times}]});function Xr(e,n,o,s){let a=e.namespace==="*",i=l=>{let c=nn(l,"namespace")??e.namespace,m=B(l,"reason"),d=m==="undone"?{undone:!0}:{reason:m};return dm({...e,...pm(l,o),...d,namespace:c},l)};return{verb:r(`Make up times
补跑`),effect:bo,icon:"play",body:t(h,{children:[t(um,{}),a&&t(G,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:Oo("*"),hint:r(`* means all namespaces.
* 表示所有命名空间。`)}),t(Zr,{zone:o,period:s}),t(ce,{name:"reason",initial:s?.times,label:r(`Times to run
要运行的时间`),options:[["undone",r(`Failed, cancelled and missed times
失败、已取消和错过的时间`)],["",r(`Skipped for any reason except calendar, shadow and restored
因日历排除、影子模式和从备份恢复以外的原因而跳过`)],...Qr.map(l=>[l,`${j("skipped")}: ${qo(l)}`])]}),t(ut,{dryRun:async l=>t(go,{of:[await i(l)]})})]}),targets:[{name:n,requires:{to:"operate",namespace:a?void 0:e.namespace},perform:async l=>(await i(l)).start()}]}}var gm=({undone:e})=>e==="failed"||e==="cancelled";function cm(e,n){let{namespace:o,job:s,reason:a,scheduled_at:i,until:l}=e,c=ht($(l??i)+1);return dm({namespace:o,job:s,from:i,to:c,...gm(e)?{undone:!0}:{reason:a}},n)}function wo(e){let n=i=>(i.count??1)-(i.healed??0),o=e.filter(i=>gm(i)||i.outcome==="skipped"&&i.undone!=="queued"&&n(i)>0),s=new Nn(o),a=async i=>t(go,{of:await Promise.all(s.first().map(l=>cm(l,i)))});return{verb:r(`Make up times
补跑`),effect:bo,icon:"play",body:t(h,{children:[t(um,{}),o.length>Ze&&t("p",{children:r(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:o.reduce((i,l)=>i+Math.max(n(l),1),0)})}),t(ut,{dryRun:a}),t(tr,{rows:o.length})]}),targets:o.map(i=>({name:`${U(T(i))} ${At($(i.scheduled_at),Z(T(i)))}`,requires:qt(T(i)),perform:l=>s.settle(i,cm(i,l).then(({start:c})=>c()))}))}}function bm({id:e,job:n}){let{namespace:o,name:s}=Re(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=ge(a,{namespace:o},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=n&&t(h,{children:[t(E,{action:fm(n)}),yo(n)&&t(E,{action:Xr({namespace:o,job:s},U(e),Z(e))}),l&&t(E,{action:hm(e)})]});return t(A,{title:r(`Runs for past times
为过去的时间运行`),actions:c,children:t(Me,{label:r(`Backfills
回填`),list:i,columns:[{title:r(`Due
计划时间`),width:_e,cell:m=>t(P,{at:m.time,job:e})},{title:r(`State
状态`),width:124,cell:m=>t(O,{state:m.queued?"queued":m.covered?"covered":m.result??"started"})},{title:r(`Run
运行`),width:134,cell:m=>t(ee,{id:m.run_id})},{title:r(`Trigger
触发方式`),width:100,show:"minor",cell:m=>j(m.trigger)},{title:r(`Details
详情`),cell:m=>t(J,{text:m.covered?r(`A later run has done its work.
之后的运行已完成它的工作。`):m.blocked??Fe(m.by),job:e})}],keyOf:m=>m.time??"",empty:r(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}f();f();var eh=e=>e.split(Gi).map((n,o)=>o%2?t(ee,{id:n},o):n),th=/(?<=: |：|^ +)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function ym({text:e,job:n}){return t(h,{children:e.split(th).map((o,s)=>s%2?t("code",{children:o},s):eh(yt(o,n)))})}function Hn({why:e,job:n}){return t("div",{class:"explanation",children:e.lines.map((o,s)=>{let{label:a="",cause:i}=e.untranslated?.find(c=>c.line===s)??{},l=i?`${a}：${Ho(i)}`:o;return t("p",{children:[e.output_lines?.includes(s)?t(Xt,{text:l}):t(ym,{text:l,job:n}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(ym,{text:i.text,job:n})})]},s)})})}f();var Yr=(e,n)=>`${e}@${n??""}`;function La({fire:{undone:e,healed:n=0,count:o=1,healed_by:s,heal_result:a}}){return e==="queued"||s&&!a?t(O,{state:"running",children:r(`healing
补跑中`)}):s&&e==="failed"?t(O,{state:"failed",children:r(`heal failed
补跑失败`)}):s&&e==="cancelled"?t(O,{state:"cancelled",children:r(`heal cancelled
补跑已取消`)}):o>1&&n>0&&n<o?t(O,{state:"partial",children:`${j("healed")} ×${N(n)}`}):a==="succeeded"||n>0?t(O,{state:"healed"}):null}function nh({fire:e}){let n=T(e),o={from:e.scheduled_at,to:ht($(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=R(Q(n,"/times",o));return t(X,{of:s,children:({times:a,count:i})=>t(h,{children:[t(q,{label:r(`Due times
计划时间`),columns:[{title:r(`Due times
计划时间`),cell:l=>t(P,{at:l,job:n})}],rows:a,keyOf:String,empty:r(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function oh({job:e,at:n}){let o={on:["fire","run"],job:e},s=R(Q(e,"/why",{at:n,lang:fe.value}),o),i=R(Q(e,"/fires",{from:n,to:ht($(n)+1),per_page:10}),o).data?.items.find(l=>$(l.scheduled_at)===$(n));return t(h,{children:[t(re,{rows:[[r(`Job
作业`),t(st,{id:e})],[r(`Due
计划时间`),t(P,{at:n,job:e})],[r(`Until
至`),i?.until&&t(P,{at:i.until,job:e})],[r(`Run
运行`),i?.run_id&&t(ee,{id:i.run_id})],[r(`Upstream run
上游运行`),i?.upstream?.run_id&&t(ee,{id:i.upstream.run_id})],[r(`Upstream succeeded
上游成功时间`),i?.upstream&&t(P,{at:i.upstream.due_at,job:e})],[r(`Upstream day
上游日期`),i?.upstream?.day],[r(`Parameters
参数`),i?.upstream?.had_params&&r(`Given by the upstream run. Only a retry keeps them.
由上游运行传入，只有重试才会保留。`)],[r(`Make-up run
补跑运行`),i?.healed_by&&t("span",{class:"spaced",children:[t(ee,{id:i.healed_by}),t(La,{fire:i})]})]]}),t(X,{of:s,children:l=>t(Hn,{why:l,job:e})}),i?.until&&t(nh,{fire:i}),t("div",{class:"actions",children:i&&t(E,{primary:!0,action:wo([i])})})]})}function es(){let[e,n]=v("open").split("@");return!e||!n||!/^\d{4}-/.test(n)||!rt(n,0)?null:t($o,{title:r(`A due time of {job}
{job} 的一次计划`,{job:U(e)}),wide:!0,onClose:()=>W(F({open:null})),children:t(oh,{job:e,at:n},v("open"))})}var wm=26,rh=4,sh=["25","50","200"],ts=e=>`${e.due??""} ${e.run_id??""}`,ja=(e,n,o)=>n.run_id&&n.cells?we(n.run_id,{task:o}):F({open:Yr(e,n.due)}),ko=e=>$(e.for??e.due),Un=e=>e.ended_at??e.state==="running"?Pn(e,ke()):0,Oa=(e,n)=>je(e.durations?.[n]??"")||0;function ah(e){let n=e.flatMap(o=>o.state==="succeeded"?Un(o):[]).sort((o,s)=>o-s);return n[n.length>>1]??0}function Na(e,n){let{state:o,reason:s,cause:a,count:i}=n;return[...[At(ko(n),Z(e)),j(o||"undecided"),s&&qo(s),i>1&&`×${i}`],Un(n)>0&&oe(Un(n)),a&&Qi(a,e)].filter(Boolean).join(" · ")}function ih(e,n,o){if(n.state==="skipped")return Na(e,n);let s=Oa(n,o);return[At(ko(n),Z(e)),j(n.cells?.[o]??""),s>0&&oe(s)].filter(Boolean).join(" · ")}function vm({state:e,to:n,label:o,stop:s,share:a=0}){let{tone:i,icon:l}=We(e);return t("a",{class:`cell ${i}`,href:n,title:o,"aria-label":o,tabIndex:s?0:-1,"data-state":e,children:[t(se,{name:l}),a>0&&t("span",{class:"took",style:{width:`${a*100}%`}})]})}function lh({id:e,columns:n,task:o,row:s}){let a=Math.max(1,...n.map(l=>Oa(l,s))),i=l=>{let c=l.state==="skipped"?$s(l.state,l.reason):l.cells?.[s],m=`${o}: ${ih(e,l,s)}`;return c&&t(vm,{state:c,to:ja(e,l,o),label:m,share:Oa(l,s)/a})};return t("tr",{children:[t("th",{scope:"row",title:o,children:o}),n.map(l=>t("td",{children:i(l)},ts(l)))]})}function ch({id:e,grid:{tasks:n,columns:o}}){let s=o.toReversed(),a=ne(null);be(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=Uo(a,n.length,wm),c=Math.max(1,...s.map(Un)),m=Z(e),d=y=>y>0&&t("tr",{"aria-hidden":!0,style:{height:`${y*wm}px`}}),u=s.map(ko),p=(Math.max(...u)-Math.min(...u))/s.length,[g,b]=p>5*36e5?[5,10]:p>15e3?[11,16]:[11,19];return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":r(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?oe(c):r(`Duration
耗时`)}),s.map(y=>t("td",{title:Na(e,y),children:t("span",{class:We(y.state).tone,style:{height:`${Un(y)/c*100}%`}})},ts(y)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:r(`Due
计划时间`)}),s.map((y,k)=>t("td",{children:k%rh===0&&t("span",{children:ze(ko(y),m).slice(g,b)})},k))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:r(`Outcome
结果`)}),s.map((y,k)=>t("th",{scope:"col",children:t(vm,{state:$s(y.state,y.reason),to:ja(e,y),label:Na(e,y),stop:k===s.length-1})},ts(y)))]})]}),t("tbody",{children:[d(i),n.slice(i,l).map((y,k)=>t(lh,{id:e,columns:s,task:y,row:i+k},y)),d(n.length-l)]})]})})}var km={factor:1.5,by:1e3};function mh(e,n){let o=s=>{let a=Un(s);return a?t("span",{class:"spaced",children:[t(at,{run:s}),n>0&&a>n*km.factor&&a>n+km.by&&t("small",{class:"warn-text",children:r(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/n*10)/10})})]}):t(Ce,{})};return[{title:r(`Due
计划时间`),width:_e,cell:s=>t("a",{href:ja(e,s),children:t(P,{at:ko(s),job:e})})},{title:r(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(zo,{state:s.state,reason:s.reason}),s.count>1&&`×${N(s.count)}`]})},{title:r(`Duration
耗时`),width:170,cell:o},{title:r(`Cause
原因`),cell:s=>t(Wt,{of:["failed","cancelled","healed"].includes(s.state)?{failure:s.cause}:s,job:e})}]}function xm({id:e}){let n=Math.min(Ae("runs")||50,1e3),o={on:["run","fire","job"],job:e},s=R(Q(e,"/grid",{runs:n}),o),a=R(Q(e,"/why",{lang:fe.value}),{...o,every:5e3}).data,i=ah(s.data?.columns??[]),l=t(h,{children:[i>0&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:oe(i)})}),t(Ge,{label:r(`Due times
计划时间`),value:String(n),options:sh.map(c=>[c,c]),onChange:c=>W(F({runs:c}))})]});return t(h,{children:[t(ve,{of:s.data}),t(A,{title:r(`Recent due times
最近的计划时间`),actions:l,children:t(X,{of:s,children:c=>c.columns.length===0?t(V,{children:c.incomplete?r(`No runs of this job are stored.
没有保存该作业的任何运行。`):r(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(ch,{id:e,grid:c})})}),!!s.data?.columns.length&&t(q,{label:r(`Due times
计划时间`),columns:mh(e,i),rows:s.data.columns,keyOf:ts,empty:""}),a&&t(A,{title:r(`Current status
当前情况`),children:t(Hn,{why:a,job:e})}),t(es,{})]})}f();f();H(["now","现在"]);function dh({job:e,run:n}){let o=Z(T(e)),s=n&&At($(n.run_time??n.scheduled_at),o),a=Object.entries({run:s&&r(`For the time of this run, {time}
针对此次运行的时间 {time}`,{time:s}),period:yo(e)&&r(`For each time in a period
针对一个时段内的每个时间`),now:r(`Now, as a side run
立即运行，作为旁路运行`)}).flatMap(([c,m])=>m?{scope:c,label:m}:[]),[i,l]=_(a[0]?.scope);return t(h,{children:[t("div",{class:"field",role:"radiogroup","aria-label":r(`Times to run
要运行的时间`),children:a.map(({scope:c,label:m})=>t(Pe,{type:"radio",name:"scope",value:c,label:m,checked:c===i,onInput:()=>l(c)},c))}),i==="period"&&t(Zr,{zone:o}),i==="now"&&t(h,{children:[t(Pe,{name:"only",label:r(`Only this task, without the tasks after it
只运行此任务，不含其后的任务`)}),t(Io,{params:e.spec?.params??[]})]})]})}var Tm=e=>typeof e=="string"?e:W(we(e.id,{view:"graph"})),Cm=e=>`keep ${["task","scope","only"].map(n=>B(e,n)).join()}`;function ns(e,n,o){let s=T(e),a=e.spec?.tasks??[],i=o?.state==="succeeded"&&!o.archived?o:void 0,l=Jo(s),c=async(u,p)=>{let g=[B(u,"task")];if(B(u,"scope")==="period"){let k=await Aa(s,u,{again:!0},{from_tasks:g,keep:p});return{preview:t(go,{of:[k]}),start:()=>k.start().then(w=>(W(Ne(s,"backfills")),w))}}if(B(u,"scope")==="run"&&i){let k=await Nt(i.id,{from_tasks:g,keep:p},u);return{preview:t(Fn,{...k}),start:()=>k.start().then(Tm)}}let b={params:Mo(u),[u.has("only")?"tasks":"from_tasks"]:g,keep:p},y=await I("POST",Q(s,"/run/plan"),b);return{preview:t($n,{plan:y}),start:()=>l(b).then(Tm)}},m=async u=>{try{return(await c(u,!1)).preview}catch(p){if(Y(p).reason!=="part_needs_keep")throw p;let g=Cm(u);return t(h,{children:[St(p),t(Pe,{name:g,label:r(`The chosen tasks need no file of the omitted tasks (--keep)
所选任务不需要未包含的任务的文件（--keep）`)},g),u.has(g)&&await c(u,!0).then(({preview:b})=>b,St)]})}},d=async u=>(await c(u,u.has(Cm(u)))).start();return{verb:r(`Rerun from a task
从任务重跑`),icon:"retry",effect:bo,body:t(h,{children:[t("p",{children:r(`A new run of the current version runs the task and the tasks after it. The outputs of omitted tasks come from the last success.
按当前版本启动新的运行，执行该任务及其后的任务。未包含的任务的输出取自上一次成功。`)}),t(ce,{name:"task",label:r(`Task
任务`),initial:n,options:a.map(({name:u})=>[u,u])}),t(dh,{job:e,run:i}),t(ut,{dryRun:m})]}),targets:a.length>1?[{name:U(s),requires:qt(s),perform:d}]:[]}}f();f();f();var Vn={width:176,height:44},os={x:56,y:14},rs=16,uh=2e4;function $a(e){let n=new Map(e.map(({name:o},s)=>[o,s]));return e.map(({depends_on:o=[]})=>[...new Set(o)].flatMap(s=>n.get(s)??[]))}function Fa(e){let n=e.map(()=>0),o=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=o.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])n[l]=Math.max(n[l]??0,(n[i]??0)+1),(o[l]=(o[l]??0)-1)===0&&a.push(l);return n}function ph(e){for(let o of e)o.y=o.sources.reduce((s,a)=>s+a.y,0)/(o.sources.length||1);e.sort((o,s)=>o.y-s.y);let n=[];e.forEach((o,s)=>{let a={first:s,count:1,top:o.y-o.height/2,height:o.height};for(let i;(i=n.at(-1))&&i.top+i.height>a.top;n.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}n.push(a)});for(let o of n){let s=o.top;for(let a of e.slice(o.first,o.first+o.count))a.y=s+a.height/2,s+=a.height}}function Ea(e,n=[]){let o=$a(e),s=Fa(o),a=[],i=[];s.forEach((y,k)=>i[y]=Math.max(i[y]??Vn.width,n[k]??0));let l=[rs];for(let y of i)l.push((l.at(-1)??0)+y+os.x);let c=(y,k,w)=>{let L={x:l[y]??0,y:0,width:i[y]??0,height:k,sources:w};return(a[y]??=[]).push(L),L},m=s.map(y=>c(y,Vn.height+os.y,[])),d=0,u=o.flatMap((y,k)=>y.map(w=>{let[L=0,D=0]=[s[w],s[k]],z=[],ae=m.slice(w,w+1);if(d+D-L<=uh)for(let Te=L+1;Te<D;Te++,d++)z.push(...ae=[c(Te,os.y,ae)]);return m[k]?.sources.push(...ae),{from:w,to:k,through:z}}));a.forEach(ph);let p=a.flat(),g=p.reduce((y,k)=>Math.min(y,k.y-k.height/2),0)-rs;for(let y of p)y.y-=g;let b=p.reduce((y,k)=>Math.max(y,k.y+k.height/2),0)+rs;return{places:m,edges:u,width:(l.at(-1)??0)-os.x+rs,height:b}}var Rm=300,_m=100,Da=e=>e.replace(/\d+/g,"*");function Sm(e){let n=$a(e),o=Fa(n),s=Math.ceil((o.reduce((c,m)=>Math.max(c,m),0)+1)/_m),a=e.map(({name:c},m)=>`${o[m]??0} ${Da(c)}`),i=new Set(a).size<=_m?a:o.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let d=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,d),d.members.push(m),d.stems.add(Da(e[m]?.name??""));for(let u of n[m]??[])i[u]!==c&&d.before.add(i[u]??"")}),[...l].map(([c,{members:m,stems:d,before:u}])=>{let p=e[m[0]??0]?.name??"",g=m.length===1?p:d.size===1?Da(p):`${p}, …`;return{name:c,label:g,members:m,depends_on:[...u]}})}f();f();f();function fh(e,n,o){let s=a=>{if(!a.ctrlKey&&!a.metaKey)return;a.preventDefault();let i=a.deltaY*(a.deltaMode===WheelEvent.DOM_DELTA_PIXEL?1:16);n(1.008**-Math.min(Math.max(i,-30),30),{x:a.clientX,y:a.clientY})};e.addEventListener("wheel",s,{passive:!1,signal:o})}function hh(e,n,o){let s=0,a=i=>{let[l,c]=i.touches,m=l&&c?Math.hypot(l.clientX-c.clientX,l.clientY-c.clientY):0;l&&c&&i.cancelable&&i.preventDefault(),l&&c&&i.type==="touchmove"&&s>0&&m>0&&n(m/s,{x:(l.clientX+c.clientX)/2,y:(l.clientY+c.clientY)/2}),s=m};e.addEventListener("touchstart",a,{passive:!1,signal:o}),e.addEventListener("touchmove",a,{passive:!1,signal:o})}function gh(e,n){let o,s=!1,a=c=>{let m=c.target===e&&(c.offsetX>=e.clientWidth||c.offsetY>=e.clientHeight);s=!1,!(c.button!==0||m)&&(o={x:c.clientX,y:c.clientY,left:e.scrollLeft,top:e.scrollTop})},i=c=>{if(c.buttons!==1&&(o=void 0),!o)return;let[m,d]=[c.clientX-o.x,c.clientY-o.y];s||=Math.hypot(m,d)>4,s&&e.scrollTo(o.left-m,o.top-d)},l=c=>{let m=c.detail===0;!s||m||(c.preventDefault(),c.stopPropagation())};e.addEventListener("mousedown",a,{signal:n}),e.addEventListener("click",l,{capture:!0,signal:n}),e.addEventListener("dragstart",c=>c.preventDefault(),{signal:n}),addEventListener("mousemove",i,{signal:n}),addEventListener("mouseup",()=>o=void 0,{signal:n})}function Pm(e,n){let o=new AbortController;return fh(e,n,o.signal),hh(e,n,o.signal),gh(e,o.signal),()=>o.abort()}var Am=2,bh=.25,yh=.6,wh=200,Lm=e=>({x:e.clientWidth/2,y:e.clientHeight/2}),Om=(e,{width:n,height:o})=>Math.min((e.offsetWidth-2)/n,(e.offsetHeight-2)/o,1),kh=(e,{width:n,height:o},s)=>({x:Math.max(e.clientWidth-n*s,0)/2,y:Math.max(e.clientHeight-o*s,0)/2});function vh(e,n,o,s,a){let{left:i,top:l}=e.getBoundingClientRect(),c=a?{x:a.x-i,y:a.y-l}:Lm(e),m=kh(e,n,o),d={x:(e.scrollLeft+c.x-m.x)/o,y:(e.scrollTop+c.y-m.y)/o},u=Math.min(Om(e,n),bh);return{scale:Math.min(Math.max(o*s,u),Am),at:d,on:c}}function xh(){let e=Number(v("zoom"));return e>=1e-4&&e<=Am?e:1}function Nm(e,n){let[o,s]=_(()=>({scale:xh()})),{scale:a}=o,i=ne(a);be(()=>{let{scale:c,at:m,on:d}=o;i.current=c,m&&d&&e.current?.scrollTo(m.x*c-d.x,m.y*c-d.y),e.current?.dispatchEvent(new Event("scroll"))},[e,o]),pe(()=>{let c=setTimeout(()=>Le({zoom:a===1?null:Number(a.toPrecision(4))}),wh);return()=>clearTimeout(c)},[a]);let l=ye(()=>{let c=m=>{e.current&&s(m(e.current,i.current))};return{zoom:(m,d)=>c((u,p)=>vh(u,n,p,m,d)),fit:()=>c(m=>({scale:Om(m,n)})),show:({x:m,y:d,width:u},p)=>c((g,b)=>({scale:p&&b<yh?1:b,at:{x:m+u/2,y:d},on:Lm(g)}))}},[e,n]);return be(()=>e.current?Pm(e.current,l.zoom):void 0,[e,l]),{scale:a,...l}}f();var Kn=400,ss=600,jm=800,Th=.2,Ch=5,as=(e,n,o=n)=>o.x+o.width>=e.x&&n.x<=e.x+e.width&&Math.max(n.y,o.y)>=e.y&&Math.min(n.y,o.y)<=e.y+e.height;function _h(e,n,o){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...n,o]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===o?"m-6 -4l6 4l-6 4":`H${s}`}return i}function Rh(e,{edges:n,places:o}){let[s,a]=[[],[]],i=n.length<ss?ss:ss/10;for(let{from:l,to:c,through:m}of n){let[d,u]=[o[l],o[c]];if(!d||!u||!as(e,d,u))continue;let[p,g]=as(e,d)&&as(e,u)?[s,ss*2]:[a,i];p.length<g&&p.push(_h(d,m,u))}return[...s,...a].join("")}function Sh({vertices:e,scale:n}){let o={idle:"",good:"",warn:"",busy:"",bad:""};for(let[{x:s,y:a,width:i},{state:l="",unmatched:c}]of e){let{tone:m}=We(c?"":l),d=l==="failed"||l==="running"?Ch/n:0,u=Math.max(Vn.height,d);o[m]+=`M${s} ${a-u/2}h${Math.max(i,d)}v${u}H${s}z`}return t(h,{children:Object.entries(o).map(([s,a])=>t("path",{class:`marks ${s}`,d:a},s))})}function Ph({place:e,of:n,to:o,current:s}){let{name:a,state:i,detail:l,note:c,group:m,unmatched:d}=n,{tone:u,icon:p}=We(i??""),g={left:`${e.x}px`,top:`${e.y-Vn.height/2}px`,width:`${e.width}px`,height:`${Vn.height}px`};return t("a",{href:o,class:`vertex ${u} ${m?"group":""} ${d?"unmatched":""}`,style:g,title:c?`${a}: ${c}`:a,"data-state":i,"aria-current":s||void 0,children:[t(se,{name:p}),t("strong",{children:a}),t("small",{children:[i&&j(i),l].filter(Boolean).join(" · ")})]})}function $m({scroller:e,camera:{scale:n,zoom:o},layout:s,boxes:a,linkAt:i,current:l}){let c=An(e),[m,d]=_(0),[u,p]=_(0),g=({currentTarget:L})=>{d(L.scrollLeft-L.scrollLeft%Kn),p(L.scrollTop-L.scrollTop%Kn)},b={x:m-Kn,y:u-Kn,width:c.width+3*Kn,height:c.height+3*Kn},y={x:b.x/n,y:b.y/n,width:b.width/n,height:b.height/n},k=s.places.flatMap((L,D)=>a[D]&&as(y,L)?[[L,a[D],D]]:[]),w=k.length>jm||n<Th;return t("div",{class:"graph",ref:e,style:{height:`${s.height+20}px`},tabIndex:0,role:"group","aria-label":r(`Graph
依赖图`),onScroll:g,children:t("div",{class:w?"miniature":void 0,style:{width:`${s.width*n}px`,height:`${s.height*n}px`},onClick:w?L=>o(1/n,{x:L.clientX,y:L.clientY}):void 0,children:[t("svg",{"aria-hidden":!0,width:b.width,height:b.height,viewBox:`${y.x} ${y.y} ${y.width} ${y.height}`,style:{left:`${b.x}px`,top:`${b.y}px`},children:[k.length<=jm&&t("path",{d:Rh(y,s)}),w&&t(Sh,{vertices:k,scale:n})]}),t("div",{style:{transform:`scale(${n})`},children:!w&&k.map(([L,D,z])=>t(Ph,{place:L,of:D,to:i(z),current:z===l},z))})]})})}var Fm=1.4,Ah=["running","pending","waiting","failed"];function Lh(e,{places:n}){let o=Ah.find(s=>e.some(a=>a.state===s));return o?n.filter((s,a)=>e[a]?.state===o).sort((s,a)=>s.x-a.x)[0]:n[e.findIndex(s=>s.state!=="omitted")]}function Oh(e,n,o){let s=v("run"),a=ne(void 0);be(()=>{let l=new AbortController;for(let c of["pointerdown","pointermove","wheel","focusin"])e.current?.addEventListener(c,()=>a.current=s,{passive:!0,signal:l.signal});return()=>l.abort()},[e,s]);let i=ne(void 0);be(()=>{let l=i.current!==n;i.current=n,o&&(l||a.current!==s)&&n(o)},[n,o,s])}function Nh({camera:{scale:e,zoom:n,fit:o}}){return t("div",{class:"choice",role:"group","aria-label":r(`Zoom
缩放`),children:[t("button",{"data-key":"-","aria-label":r(`Zoom out
缩小`),title:`${r(`Zoom out
缩小`)} (-)`,onClick:()=>n(1/Fm),children:t(se,{name:"dash"})}),t("button",{class:"scale","data-key":"1",title:`${r(`Actual size
实际大小`)} (1)`,onClick:()=>n(1/e),children:[Math.max(Math.round(e*100),1),"%"]}),t("button",{"data-key":"+","aria-label":r(`Zoom in
放大`),title:`${r(`Zoom in
放大`)} (+)`,onClick:()=>n(Fm),children:t(se,{name:"plus"})}),t("button",{"data-key":"0",title:`${r(`Show the whole graph
显示整个依赖图`)} (0)`,onClick:o,children:r(`Fit
适应窗口`)})]})}function Ia({layout:e,boxes:n,linkAt:o,found:s,current:a}){let i=ne(null),l=ne(null),c=Nm(l,e),{show:m}=c,d=e.places[s??-1];return Oh(i,m,d?void 0:Lh(n,e)),be(()=>d&&m(d,!0),[m,d]),t("div",{class:"explorer",ref:i,children:[t(Nh,{camera:c}),t($m,{scroller:l,camera:c,layout:e,boxes:n,linkAt:o,current:s??a})]})}f();H(["off","已关闭"]);var Ma=e=>Ae("match")%Math.max(e,1);function Em({matches:e,found:n}){let o=Ma(e),s=a=>Le({match:(o+a+e)%e||null});return t("div",{class:"graph-search",role:"search","aria-label":r(`Find a task
查找任务`),children:[t("input",{type:"search",name:"find","data-key":"/","aria-label":r(`Find a task
查找任务`),placeholder:r(`Find a task
查找任务`),spellcheck:!1,autocomplete:"off",value:v("find"),onInput:a=>Le({find:a.currentTarget.value,match:null}),onKeyDown:a=>a.key==="Enter"&&!a.isComposing&&n&&s(a.shiftKey?-1:1)}),t("span",{class:"clip",role:"status",children:n?t("a",{href:n.link,title:n.name,children:[N(o+1)," / ",N(e),": ",n.name]}):v("find").trim()&&r(`Matches: {count}
匹配项：{count}`,{count:e})}),n&&e>1&&t("div",{class:"choice",children:[t("button",{"aria-label":r(`Previous match
上一个匹配项`),title:r(`Previous match
上一个匹配项`),onClick:()=>s(-1),children:t(se,{name:"left"})}),t("button",{"aria-label":r(`Next match
下一个匹配项`),title:r(`Next match
下一个匹配项`),onClick:()=>s(1),children:t(se,{name:"right"})})]})]})}f();var Dm=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped","omitted"];function Et(e="skipped"){return Dm.indexOf(Dm.includes(e)?e:"running")}var Im=e=>[...e].sort((n,o)=>Et(n.state)-Et(o.state));function jh(e){let n=Im(e)[0]?.state;return n?{state:n,detail:`${N(e.filter(o=>o.state===n).length)} / ${N(e.length)}`}:{detail:r(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var $h=48;function Mm(e){let n=document.createElement("canvas").getContext("2d");if(!n)return[];let{fontSize:o,fontFamily:s}=getComputedStyle(document.body);return n.font=`600 ${o} ${s}`,e.map(a=>Math.ceil(n.measureText(a).width)+$h)}function Jm({tasks:e,linkOf:n}){return t(q,{label:r(`Tasks
任务`),tall:!0,columns:[{title:r(`Task
任务`),text:({name:o})=>o,cell:o=>t("a",{href:n(o),children:o.name})},{title:r(`State
状态`),width:160,cell:({state:o})=>o&&t(O,{state:o})},{title:r(`Depends on
依赖`),cell:({depends_on:o=[]})=>o.slice(0,20).join(", ")+(o.length>20?", …":"")}],rows:Im(e),keyOf:({name:o})=>o,empty:r(`No task matches the search.
没有匹配的任务。`)})}function Fh(e,n){return v("graph")==="table"?"table":e&&!n&&v("graph")!=="all"?"groups":"all"}function Eh({form:e,large:n}){let o=[...n?[["groups",r(`Groups
分组`)]]:[],["all",r(`All tasks
全部任务`)],["table",r(`Table
表格`)]],s=a=>W(F({graph:a,group:null,zoom:null,...a==="groups"&&{find:null}}));return t(Ge,{label:r(`Graph
依赖图`),value:e,options:o,onChange:s})}function Dh({tasks:e,shape:n,linkOf:o}){let{groups:s,layout:a}=ye(()=>{let d=Sm(e);return{groups:d,layout:Ea(d,Mm(d.map(({label:u})=>u)))}},[n]),i=d=>d?.members.flatMap(u=>e[u]??[])??[],l=s.map(d=>{let u=i(d);return u[0]&&u.length===1?u[0]:{name:d.label,...jh(u),group:!0}}),c=d=>{let[u,p]=i(s[d]);return u&&!p?o(u):F({group:s[d]?.name})},m=s.findIndex(({name:d})=>d===v("group"));return t(h,{children:[t(Ia,{layout:a,boxes:l,linkAt:c,current:m}),m>=0&&t(Jm,{tasks:i(s[m]),linkOf:o},m)]})}function Ih({tasks:e,shape:n,linkOf:o,current:s,words:a,found:i}){let l=ye(()=>Ea(e,Mm(e.map(({name:c})=>c))),[n]);return t(Ia,{layout:l,boxes:e.map(c=>no(c.name,a)?c:{...c,unmatched:!0}),linkAt:c=>o(e[c]??{name:""}),found:i&&e.indexOf(i),current:e.findIndex(({name:c})=>c===s)})}function is(e){let{tasks:n,linkOf:o}=e,s=Do(v("find")),a=n.length>Rm,i=Fh(a,s.length>0),l=n.filter(({name:m})=>no(m,s)),c=i==="all"&&s.length>0?l[Ma(l.length)]:void 0;return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t(Em,{matches:l.length,found:c&&{name:c.name,link:o(c)}}),t("span",{class:"muted",children:r(`{n} task|{n} tasks
{n} 个任务`,{n:n.length})}),t(Eh,{form:i,large:a})]}),i==="table"&&t(Jm,{tasks:l,linkOf:o}),i==="groups"&&t(Dh,{...e}),i==="all"&&t(Ih,{...e,words:s,found:c})]})}function Mh({items:e,state:n,running:o,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:n==="running"?s:void 0;if(!(o>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function Ja(e){let{name:n,depends_on:o,state:s,reason:a,shards:i,done:l,duration:c}=e,m=Mh(e),d=e.items?.find(p=>p.wait)?.waiting_cause;if(m)return{name:n,depends_on:o,state:"waiting",detail:j(m),note:d&&Ho(d)};if(e.omitted_as)return{name:n,depends_on:o,state:"omitted"};if(s==="skipped")return{name:n,depends_on:o,state:s,detail:a,note:a};if(e.marked_done)return{name:n,depends_on:o,state:s,detail:r(`Marked as done
标记为完成`)};let u=c&&oe(je(c));return{name:n,depends_on:o,state:s,detail:i>1?`${N(l)} / ${N(i)}`:u}}function Bm({id:e,job:n}){let{namespace:o,name:s}=Re(e),a=S("/v1/runs",{namespace:o,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=R(n?a:null,{on:["run"],job:e}).data?.items??[],l=v("run")||i[0]?.id,c=R(l?ie(l,"",{brief:!0}):null,w=>({on:["run"],run:l,every:w?.state==="running"?700:void 0})),m=c.data,d=m?.tasks?.map(Ja),u=new Map(d?.map(w=>[w.name,w])),p=v("run")&&m?m.version:n?.version,g=p===m?.version?d:n?.spec?.tasks.map(({name:w,depends_on:L,driver:D})=>({...u.get(w)??{name:w,detail:D},depends_on:L}));if(!g)return t(V,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let b=g.find(w=>w.name===v("task"))?.name,y=t(h,{children:[b&&t("a",{class:"button",href:m&&u.has(b)?we(m.id,{task:b}):Ne(e,"source"),children:r(`Open task {task}
打开任务 {task}`,{task:b})}),n&&t(E,{action:ns(n,b,m)})]}),k=i.length>0&&t(h,{children:[m&&m.version!==n?.version&&t("span",{class:"muted",children:r(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(ee,{id:m?.id}),t("select",{"aria-label":r(`Run
运行`),value:v("run"),onChange:w=>W(F({run:w.currentTarget.value})),children:[t("option",{value:"",children:r(`Latest run
最近一次运行`)}),i.map(w=>t("option",{value:w.id,children:[At($(an(w)),Z(e))," · ",j(_n(w))]},w.id))]})]});return t(A,{title:r(`Tasks
任务`),actions:t(h,{children:[y,k]}),children:[t(de,{of:c}),t(is,{tasks:g,shape:`${p??0} ${g.length}`,linkOf:w=>F({task:w.name}),current:b})]})}f();function Jh({id:e,block:n}){let o={expr:n.cron,tz:n.timezone},[s,a]=e.split("/"),i=S("/v1/cron",{...o,namespace:s,job:a,n:1,lang:fe.value}),l=R(n.cron?i:null).data?.words,c=u=>u&&t(P,{at:u,job:e}),m=n.blackout?.map(({cron:u,duration:p,from:g,to:b},y)=>t("div",{children:u?r(`{cron} for {duration}
{cron}，持续{duration}`,{cron:u,duration:Lt(p)}):[c(g)," – ",c(b)]},y)),d=n.cron&&t(h,{children:[l," ",t("a",{class:"mono",href:S("/ui/cron",{...o,job:e}),children:n.cron})]});return t(re,{rows:[[r(`Cron
Cron`),d],[r(`Every
间隔`),Lt(n.every)],[r(`First time
首次时间`),n.from],[r(`Only on
仅限日期`),n.only_on&&[n.only_on,n.otherwise&&`otherwise = ${n.otherwise}`].filter(Boolean).join(", ")],[r(`Specific times
单次时间`),n.at?.length],[r(`Time zone
时区`),n.timezone??"UTC"],[r(`Parameters
参数`),n.params&&t(gt,{of:n.params})],[r(`Jitter
随机延迟`),Lt(n.jitter)],[r(`Overlap
重叠策略`),n.overlap&&j(n.overlap)],[r(`Start deadline
启动期限`),Lt(n.start_deadline)],[r(`From
从`),c(n.not_before)],[r(`Until
至`),c(n.not_after)],[r(`Blackouts
禁止时段`),m]]})}function Bh({id:e,shift:n}){let{kind:o,from:s,to:a,affected:i,times:l,timezone:c}=n,m={from:s,to:a,zone:Ls(c),date:rn(ze(Date.parse(n.at),c).slice(0,10),{month:"long",day:"numeric"})},d=o==="gap"?l.length>0?r(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):r(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):l.length>0?r(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`):r(`A scheduled time occurs twice, and the job does not run for it.
有一个计划时间出现两次，作业不会为它运行。`);return t("li",{"data-shift":o,children:[t(O,{state:i?"late":"none",children:j(o)}),t("div",{children:[o==="gap"?r(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):r(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?d:r(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(u=>t(P,{at:u,job:e},u))})]})]})}function zm(e){let n=a=>e.reduce((i,l)=>i+(l[a]??0),0),[o,s]=[n("excluded"),n("blackout")-n("excluded")];return[r(`due {n} time|due {n} times
计划 {n} 次`,{n:n("count")}),s>0?r(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",o>0?r(`{n} excluded by the calendar
{n} 次被日历排除`,{n:o}):""].filter(Boolean)}var Wm=e=>[rn(e.date,{dateStyle:"full"}),...zm([e])].join(" · "),qm={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function qh({calendar:{days:e,changes:n},chosen:o,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,u)=>e.filter(({date:p})=>Number(p.slice(5,7))===u+1)),l=Array.from({length:7},(d,u)=>rn(`2024-01-0${u+1}`,{weekday:"narrow"})),c=d=>{let u=o&&d.key in qm?e[e.indexOf(o)+(qm[d.key]??0)]:void 0;u&&(d.preventDefault(),Le({day:u.date}),d.currentTarget.querySelector(`[value="${u.date}"]`)?.focus())},m=(d,u)=>{let p=n.find(({date:y})=>y===d.date),g=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",p&&"shift"],b=Wm(d)+(p?` · ${j(p.kind)}`:"");return t("button",{value:d.date,class:g.filter(Boolean).join(" "),style:u===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:b,"aria-label":b,"aria-pressed":d===o,"aria-current":d.date===s?"date":void 0,tabIndex:d===o?0:-1,onClick:()=>Le({day:d.date}),children:u+1},d.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((d,u)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&rn(d[0].date,{month:"long"})}),l.map((p,g)=>t("small",{"aria-hidden":!0,children:p},g)),d.map(m)]},u))})}function zh({id:e,day:n}){let o=n.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:Wm(n)}),t("span",{class:"spaced",children:[o.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(P,{at:s,job:e})," ",a&&j(i?"calendar":"blackout")]},s)),n.count>o.length&&r(`and {n} more
另有 {n} 项`,{n:n.count-o.length})]})]})}function Wh({id:e}){let n=ze(No.value,Z(e)).slice(0,10),o=Ae("year")||Number(n.slice(0,4)),s=Ni.value==="job"?null:Z(),a=R(Q(e,"/calendar",{year:o,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,u)=>t("a",{class:"button icon-button",href:F({year:o+d,day:null}),"aria-label":u,title:u,children:t(se,{name:d<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:d})=>d===v("day"))??l.find(({date:d})=>d===n)??l[0],m=t(h,{children:[t("span",{class:"muted",children:[zm(l).join(" · ")," · ",r(`dates in {zone}
按 {zone} 日期`,{zone:Ls(a.data?.timezone??"")})]}),i(-1,r(`Previous year
上一年`)),i(1,r(`Next year
下一年`))]});return t(A,{title:o,actions:m,children:t(X,{of:a,children:d=>t(h,{children:[c&&t(zh,{id:e,day:c}),t(qh,{calendar:d,chosen:c,today:n}),t("ul",{class:"legend card-foot","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",j("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(u=>u.excluded)?r(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):j("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",r(`clock change
时钟调整`)]}),t("li",{children:r(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(u=>t(Bh,{id:e,shift:u},`${u.at} ${u.timezone}`))}),d.notes?.map(u=>t(C,{tone:"info",children:u},u))]})})})}function Hm({id:e,job:n}){let o=n?.spec?.schedules??[];return n?o.length===0?t(V,{children:r(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(h,{children:[o.map((s,a)=>t("div",{class:"card padded",children:t(Jh,{id:e,block:s})},a)),t(Wh,{id:e})]}):t(V,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}f();function Um({id:e}){let n=v("form")==="json"?"json":"hcl",o=R(Q(e,"/source",{version:Ae("version")||null,form:n}),{on:["job"],job:e}),s=o.data,a=[["hcl",r(`Original source
应用时的原文`)],["json",r(`Effective settings
实际生效`)]];return t(A,{title:s?[r(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):r(`Source
源码`),actions:t(Ge,{label:r(`Source
源码`),value:n,options:a,onChange:i=>W(F({form:i}))}),class:"source",children:t(X,{of:o,children:({text:i,verified:l})=>t(h,{children:[!l&&t(C,{tone:"info",children:r(`This source does not define the job by itself, for example because it uses variables or a default has changed.
此配置块不能单独确定作业的内容，例如因为它使用了变量，或者默认值已经改变。`)}),t(Gt,{label:r(`Source
源码`),text:i})]})})})}f();f();var Je=(e="")=>je(e)||0,Dt=({of:e})=>e?t(h,{children:oe(Je(e))}):t(Ce,{});function vo({of:e}){if(!e?.before)return t(Ce,{});let n=Math.round((Je(e.usual)/Je(e.before)-1)*100),o=`${n<0?"−":"+"}${Math.abs(n)}%`;return e.slowdown?t(O,{state:"slow",children:[r(`{duration} slower
变慢 {duration}`,{duration:oe(Je(e.slowdown))})," ",t("span",{class:"trend-share",children:["(",o,")"]})]}):t("span",{class:"muted",children:o})}function ls(){return t("small",{class:"muted",children:r(`The last successes of the period are compared with the first. A task is slower if it consistently takes 25% and one second more.
比较该时段内最后几次与最初几次成功的耗时。耗时持续增加至少 25% 且至少一秒的任务视为变慢。`)})}f();f();var xo=["succeeded","failed","cancelled"],fn=({from:e,to:n},o)=>(o-$(e))/($(n)-$(e))*100;function Ba(e,n){let[o,s,a]=[$(n.from),$(n.to),vn(e.timezone)];return s-o<=Ai?`${sn(o,a)} ${ze(o,a).slice(11,16)}`:s-o<2*Li?sn(o,a):`${sn(o,a)} – ${sn(s-1,a)}`}function cs({job:e},{from:n,to:o}){return S("/ui/runs",{job:e.name,ns:e.namespace,from:n,to:o,state:xo.join(",")})}var qa=(e,n)=>e.days.find(({from:o})=>o===n.from)?.runs??0;function za(e,n){let{median:o,longest:s}=n;return[Ba(e,n),r(`{n} run|{n} runs
{n} 次运行`,{n:qa(e,n)}),...xo.map(a=>n[a]>0&&`${N(n[a])} ${j(a)}`),o&&r(`median {duration}
中位数 {duration}`,{duration:oe(Je(o))}),s&&r(`longest {duration}
最长 {duration}`,{duration:oe(Je(s))})].filter(Boolean).join(" · ")}function Vm(e){let n=o=>Math.max(0,...e.map(s=>Je(s[o])));return Math.min(n("longest"),2*n("median")||1/0)||1}function Hh(e,{from:n,to:o}){let s=fn(e,$(n));return{left:`${s}%`,width:`${fn(e,$(o))-s}%`}}var Km=(e,n)=>`${Math.min(Je(e)/n,1)*100}%`;function Uh({period:e,ceiling:n}){return t(h,{children:[t("span",{class:"trend-durations",children:[e.longest&&t("span",{class:"trend-longest",style:{height:Km(e.longest,n)}}),e.median&&t("span",{class:"trend-median",style:{height:Km(e.median,n)}})]}),t("span",{class:"trend-results",children:xo.map(o=>e[o]>0&&t("span",{class:We(o).tone,style:{flexGrow:e[o]}},o))})]})}function Vh({trend:e}){let n=vn(e.timezone),o=sl($(e.from),$(e.to),n,innerWidth<760?3:9);return t("div",{class:"trend-times","aria-hidden":!0,children:o.filter(({time:s})=>fn(e,s)<90).map(({time:s,unit:a})=>t("span",{style:{left:`${fn(e,s)}%`},children:a==="minute"?ze(s,n).slice(11,16):sn(s,n)},s))})}function Kh(){return t("ul",{class:"legend","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch trend-median"})," ",r(`Median of successes
成功耗时中位数`)]}),t("li",{children:[t("span",{class:"swatch trend-longest"})," ",r(`Longest
最长耗时`)]}),xo.map(e=>t("li",{children:[t("span",{class:`swatch trend-result ${We(e).tone}`})," ",j(e)]},e))]})}function Wa({trend:e,periods:n,label:o}){let[s,a]=_(),i=n.find(({from:m})=>m===s)??n.at(-1),l=Vm(n),c=m=>{let d=[...m.currentTarget.querySelectorAll("a")],u=d.findIndex(b=>b===m.target),g={ArrowLeft:u-1,ArrowRight:u+1,Home:0,End:d.length-1}[m.key];g===void 0||m.altKey||(m.preventDefault(),d[g]?.focus())};return t("div",{class:"trend-chart",children:[t("div",{class:"trend-scale","aria-hidden":!0,children:[t("span",{children:oe(l)}),t("span",{children:oe(l/2)}),t("span",{children:"0"})]}),t("div",{class:"trend-plot",role:"group","aria-label":o,onKeyDown:c,children:n.map(m=>t("a",{href:cs(e,m),style:Hh(e,m),"aria-label":za(e,m),tabIndex:m===i?0:-1,onFocus:()=>a(m.from),onPointerEnter:()=>a(m.from),children:t(Uh,{period:m,ceiling:l})},m.from))}),t(Vh,{trend:e}),t("div",{class:"trend-foot",children:[t("span",{class:"trend-readout",children:i&&za(e,i)}),t(Kh,{})]})]})}function Gm({trend:e,periods:n}){let o=Math.max(1,...n.map(({median:a})=>Je(a))),s=(a,i,l)=>{let c=fn(e,$(a.from));return`M${c} ${i}v${-l}h${(fn(e,$(a.to))-c)*.8}v${l}z`};return t("svg",{class:"trend-small",viewBox:"0 0 100 24",preserveAspectRatio:"none","aria-hidden":"true",children:[t("path",{d:n.map(a=>s(a,20,Je(a.median)/o*20)).join("")}),t("path",{class:"bad",d:n.map(a=>a.failed>0?s(a,24,3):"").join("")})]})}f();function Qm({trend:e,periods:n,label:o}){let s=[{title:r(`Period
时间范围`),width:220,cell:a=>Ba(e,a)},{title:r(`Runs
运行`),cell:a=>t("a",{href:cs(e,a),children:N(qa(e,a))})},{title:r(`Median of successes
成功耗时中位数`),cell:({median:a})=>t(Dt,{of:a})},{title:r(`Longest
最长耗时`),show:"minor",cell:({longest:a})=>t(Dt,{of:a})},{title:r(`Successes
成功次数`),show:"minor",cell:({succeeded:a})=>N(a)},{title:r(`Failures
失败`),cell:({failed:a})=>N(a)},{title:r(`Cancellations
取消次数`),show:"minor",cell:({cancelled:a})=>N(a)}];return t(q,{label:o,columns:s,rows:n.toReversed(),keyOf:({from:a})=>a??"",empty:""})}f();H(["1 year","1 年"],["24 hours","24 小时"],["30 days","30 天"],["7 days","7 天"],["90 days","90 天"]);var Zm={name:"30d",title:"30 days",step:"day"},Xm=[{name:"1d",title:"24 hours",step:"hour"},{name:"7d",title:"7 days",step:"day"},Zm,{name:"90d",title:"90 days",step:"day"},{name:"365d",title:"1 year",step:"week"}],Ym=()=>Xm.find(({name:e})=>e===v("range"))??Zm;function ms(e){let{name:n,step:o}=Ym();return{from:`-${n}`,step:o,tz:e}}function ds(){return t(Ge,{label:r(`Period
时间范围`),value:Ym().name,options:Xm.map(({name:e,title:n})=>[e,r(n)]),onChange:e=>W(F({range:e,row:null}))})}function ed(e,n,o){let s=Q(e,"/trend",{...ms(Z(e)),task:o});return R(n?s:null,{on:["run"],job:e,every:5*Fo})}function Gh({id:e,trend:n}){let o=v("task"),s=!!o&&!!n.more_tasks&&!n.tasks.some(({name:u})=>u===o),a=ed(e,s,o).data,i=s&&a||n,l=o?i.tasks.find(({name:u})=>u===o):i,c=o?r(`Task {task}
任务 {task}`,{task:o}):r(`Whole job
整个作业`),m=v("view")==="table"?Qm:Wa,d=t(h,{children:[o&&t("a",{href:F({task:null}),children:r(`Show the whole job
显示整个作业`)}),l?.change&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:oe(Je(l.change.usual))})}),l?.change?.slowdown&&t(vo,{of:l.change}),t(Ge,{label:r(`Show as
显示方式`),value:m===Wa?"":"table",options:[["",r(`Chart
图表`)],["table",r(`Table
表格`)]],onChange:u=>W(F({view:u}))})]});return t(A,{title:c,actions:d,class:"trend",children:l?.days.length?t(m,{trend:i,periods:l.days,label:r(`Durations and results
耗时与结果`)}):t(V,{children:o?r(`This task has not run in this period.
该任务在此时段内没有运行。`):r(`No run has ended in this period.
此时段内没有已结束的运行。`)})})}function Qh({trend:e}){let n=(a,i,l)=>Je(l.change?.[a])-Je(i.change?.[a]),o=e.tasks.toSorted((a,i)=>n("slowdown",a,i)||n("usual",a,i)),s=[{title:r(`Task
任务`),cell:({name:a})=>t("a",{href:F({task:a}),title:a,children:a})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:a})=>t(vo,{of:a})},{title:r(`Trend
趋势`),share:22,cell:({days:a})=>t(Gm,{trend:e,periods:a})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:a})=>t(Dt,{of:a?.before})},{title:r(`Usually
通常耗时`),width:100,cell:({change:a})=>t(Dt,{of:a?.usual})},{title:r(`Failures
失败`),width:90,show:"minor",cell:({days:a})=>N(a.reduce((i,{failed:l})=>i+l,0))}];return t(A,{title:r(`Tasks
任务`),actions:t(ls,{}),class:"trend-tasks",children:[t(q,{label:r(`Tasks
任务`),columns:s,rows:o,keyOf:({name:a})=>a,isCurrent:({name:a})=>a===v("task"),empty:""}),e.more_tasks&&t(C,{tone:"info",children:r(`Only {n} of the tasks are listed. Slower tasks are listed first.
仅列出 {n} 个任务，变慢的任务排在最前。`,{n:o.length})})]})}function td({id:e}){let n=ed(e,!0);return t(h,{children:[t("div",{class:"filters",children:t(ds,{})}),t(ve,{of:n.data}),t(X,{of:n,children:o=>t(h,{children:[t(Gh,{id:e,trend:o}),o.tasks.length>0&&t(Qh,{trend:o})]})})]})}f();f();function Zh({of:{changed:e,changes:n}}){return e?t(h,{children:[t("p",{children:r(`This version is applied again as a new version. Your job file is not changed.
该版本将作为新版本再次应用。您的作业文件不会改变。`)}),n.length>0&&t(pn,{changes:n})]}):t(C,{tone:"info",children:r(`The job already has these settings, so a rollback changes nothing.
作业已经是这些设置，回滚不会带来任何更改。`)})}var nd=(e,n)=>({verb:r(`Roll back to version {version}
回滚到版本 {version}`,{version:String(n)}),icon:"retry",body:t(Fi,{dryRun:Q(e,"/rollback",{dry_run:!0}),body:{version:n},children:o=>t(Zh,{of:o})}),targets:[{name:U(e),requires:qt(e,"apply"),perform:async()=>{let{changed:o}=await I("POST",Q(e,"/rollback"),{version:n});if(!o)throw new le(r(`Nothing was changed, and no version was created.
没有任何更改，也没有创建新版本。`))}}]});f();function od(e){let n=[],[o,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&n.push({changed:!1}),[o,s,a]=[Number(l[1]),Number(l[2]),n.length];else{if(a<0)continue;i.startsWith("-")?n.push({left:{line:o++,text:c},changed:!0}):i.startsWith("+")?(n[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=n.push({left:{line:o++,text:c},right:{line:s++,text:c},changed:!1}))}}return n}var Ha=2e3;function rd({side:e,change:n}){return t(h,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?n:"absent",children:e?.text})]})}function Xh({diff:e}){let n=od(e.unified);if(n.length+e.changes.length===0)return t(V,{children:r(`These versions are identical.
两个版本相同。`)});let o=({version:s})=>t(h,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:r(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(h,{children:[t("table",{class:"diff","aria-label":r(`Source
源码`),children:[t("thead",{children:t("tr",{children:[o(e.from),o(e.to)]})}),t("tbody",{children:n.slice(0,Ha).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(rd,{side:s,change:i?"removed":""}),t(rd,{side:a,change:i?"added":""})]},l))})]}),n.length>Ha&&t(V,{children:r(`and {n} more
另有 {n} 项`,{n:n.length-Ha})}),!e.verified&&t(C,{tone:"info",children:r(`The source of a version does not define the job by itself. The attributes below are the effective settings.
配置块不能单独确定作业的内容。下列属性为实际生效的内容。`)}),t(pn,{changes:e.changes})]})}function Yh({id:e,versions:n,deleted:o}){let[s=0]=n,a=Ae("to")||s,i=Ae("from")||(n.find(d=>d<a)??a),l=R(Q(e,"/diff",{from:i,to:a})),c=(d,u,p)=>t("select",{name:d,"aria-label":u,value:p,onChange:g=>W(F({from:i,to:a,[d]:g.currentTarget.value})),children:n.map(g=>t("option",{value:g,children:r(`Version {version}
版本 {version}`,{version:String(g)})},g))}),m=t(h,{children:[c("from",r(`From
从`),i),"→",c("to",r(`To
到`),a),[...new Set([i,a])].filter(d=>o||d!==s).map(d=>t(E,{action:nd(e,d)},d))]});return t(A,{title:r(`Changes
变更`),actions:m,children:n.length===1?t(V,{children:r(`This job has only one version.
目前只有一个版本。`)}):t(X,{of:l,children:d=>t(Xh,{diff:d})})})}function eg({summary:e,rollback_of:n}){return[n&&r(`rollback to version {version}
回滚到版本 {version}`,{version:String(n)}),e].filter(Boolean).join(": ")}var tg=e=>[{title:r(`Version
版本`),width:160,cell:({version:n,deleted_at:o,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:F({to:n,from:null}),children:r(`Version {version}
版本 {version}`,{version:String(n)})}),o&&t("span",{title:Fe(s),children:t(O,{state:"deleted"})})]})},{title:r(`Applied
应用时间`),width:_e,cell:n=>t(P,{at:n.created_at,job:e})},{title:r(`By
操作者`),cell:({by:n})=>n&&t(ba,{of:n})},{title:r(`What changed
变更内容`),cell:n=>t(J,{text:eg(n),job:e})},{title:r(`File
文件`),show:"minor",width:170,cell:({version:n,file:o})=>t("a",{href:Ne(e,"source",{version:n}),title:o,children:o??r(`Source
源码`)})},{title:r(`Commit
提交`),show:"minor",width:160,cell:({commit:n})=>n&&t(J,{text:ca(n)})}];function sd({id:e,job:n}){let o=R(Q(e,"/versions"),{on:["job"],job:e});return t(X,{of:o,children:({items:s})=>t(h,{children:[t(ve,{of:o.data}),t(q,{label:r(`Versions
版本`),columns:tg(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(Ae("to")||s[0]?.version),empty:""}),t(Yh,{id:e,versions:s.map(({version:a})=>a),deleted:!n})]})})}H(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Logs","日志"],["Schedule","计划"],["Source","源码"],["Trends","趋势"],["Versions","版本"]);var ad=[{name:"history",title:"History",View:xm},{name:"trends",title:"Trends",View:td},{name:"graph",title:"Graph",View:Bm},{name:"logs",title:"Logs",View:lm},{name:"schedule",title:"Schedule",View:Hm},{name:"backfills",title:"Backfills",View:bm},{name:"versions",title:"Versions",View:sd},{name:"source",title:"Source",View:Um}];function ng({id:e,job:n}){let o=l=>l&&t("span",{class:"spaced",children:l.map(c=>t(Sn,{id:c.includes("/")?c:`${n.namespace}/${c}`},c))}),s=!n.paused&&!n.shadow&&n.next&&t(h,{children:[t(P,{at:n.next,job:e})," · ",t(Rn,{at:n.next,job:e})]}),a=n.spec?.tasks.flatMap(({name:l,shards:c})=>typeof c?.max_failures=="number"?`${l}: ${c.max_failures}`:[]),i=n.paused&&t(h,{children:[t(P,{at:n.paused_at,job:e})," ",Fe(n.pause?.by)]});return t(re,{rows:[[r(`Schedule
计划`),(n.schedules.length>0||!(n.after??n.triggers))&&t(el,{job:{...n,after:[],triggers:[]}})],[r(`Triggers
触发器`),n.triggers?.map(Yi).join(" · ")],[r(`Overlap applies per
重叠策略的分组参数`),n.spec?.overlap_by?.join(", ")],[r(`Making up a failure (make_up)
失败后的补跑方式（make_up）`),n.spec?.make_up&&pr()[n.spec.make_up]],[r(`Limit of failed shards
失败分片上限`),a?.slice(0,10).join(", ")],[r(`Next
下次触发`),s],[n.next_delayed?.trigger==="repeat"?r(`Next repeat
下次循环`):r(`Delayed run
延迟运行`),n.next_delayed&&t("a",{href:we(n.next_delayed.id),children:t(P,{at:n.next_delayed.not_before,job:e})})],[r(`Paused
暂停于`),i],[r(`Paused until
暂停至`),n.resumes_at&&t(P,{at:n.resumes_at,job:e})],[r(`Pause reason
暂停原因`),n.pause?.reason],[r(`Shadow mode
影子模式`),n.shadow&&r(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[r(`Last success
上次成功`),t(P,{at:n.stats?.last_success_at,job:e})],[r(`Version
版本`),n.version],[rg(n.after_when),o(n.after)],[r(`Time zone
时区`),n.after&&n.schedules.length===0&&(n.spec?.timezone??r(`Inherited from the upstream run
继承自上游运行`))],[r(`Followed by
下游作业`),o(n.followed_by)],[r(`Shared with namespaces
共享给命名空间`),n.spec?.shared_with?.join(", ")],...Gc(n),[r(`Labels
标签`),n.labels&&t(gt,{of:n.labels,to:l=>S("/ui/jobs",{label:l})})]]})}function og({id:e,tab:n}){let o=R(Q(e,"",{lang:fe.value}),{on:["job","run","fire"],job:e}),s=R(o.error?.status===404?Q(e,"/versions"):null).data,a=ad.find(({name:p})=>p===n);if(!a)return t(ji,{});let i=o.data,l=i?[i]:[],{namespace:c,name:m}=Re(e),d=i&&t(h,{children:[t(E,{primary:!0,action:Bo(l),shortcut:"r"}),t(E,{action:i.paused?Ii(l):Di(l)}),t(E,{action:Mi(l)}),t(E,{action:Go({namespace:c,job:m},i.silence)}),!Se({to:"apply",namespace:c})&&t("a",{class:"button",href:S("/ui/edit",{job:e}),children:[t(se,{name:"edit"}),r(`Edit
编辑`)]}),t(E,{action:Ji(l)})]}),u=i?t(Ko,{job:i}):s&&t(O,{state:"deleted"});return t(M,{title:`${U(e)} · ${r(a.title)}`,heading:t($e,{id:e}),aside:u,actions:d,zone:Z(e),children:[!s&&t(de,{of:o}),s&&t(C,{tone:"warn",children:[r(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",!Se({to:"apply",namespace:c})&&t("a",{href:Ne(e,"versions"),children:r(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(ng,{id:e,job:i}),i&&t(oc,{job:i}),i??s?t(h,{children:[t("nav",{class:"tabs","aria-label":r(`Views of the job
作业视图`),children:[ad.map(p=>t("a",{href:Ne(e,p.name),"aria-current":p===a?"page":void 0,children:r(p.title)},p.name)),t("a",{class:"away",href:S("/ui/timeline",{ns:c,job:m}),children:r(`Timeline
时间线`)}),t("a",{href:xi(e),children:r(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!o.error&&t(Oe,{})]})}function rg(e){return e==="any"?r(`Runs after any of
上游作业（任一）`):e==="same_day"?r(`Runs for each day after
上游作业（同一天）`):r(`Runs after
上游作业`)}f();f();f();function sg(e){let n=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(n)?`"${n.replaceAll('"','""')}"`:n}function id(e){return`\uFEFF${e.map(n=>`${n.map(sg).join()}\r
`).join("")}`}var ag=1e5;async function ig(e,{name:n,header:o,rowOf:s}){let{items:a,next_page_token:i,incomplete:l}=await tl(e,ag),c=a.map(s),m=document.createElement("a");m.href=URL.createObjectURL(new Blob([id([o,...c])],{type:"text/csv"})),m.download=i?`${n}-newest-${c.length}.csv`:`${n}.csv`,m.click(),URL.revokeObjectURL(m.href),i&&Ue(r(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:c.length})),l&&Ue(rl(l))}function us({address:e,format:n}){let[o,s]=_(!1);return t("button",{onClick:()=>{o||(s(!0),ig(e,n).catch(i=>Ue(Y(i).message)).finally(()=>s(!1)))},"aria-disabled":o,children:[t(se,{name:"download"}),o?r(`Loading…
加载中…`):"CSV"]})}var ps=e=>Yr(T(e),e.scheduled_at);function lg({outcome:e,result:n,scheduled_at:o,started_at:s}){return!e&&$(o)>ke()?"committed":n??(e==="ran"&&s?"running":e)}function cg({fire:e}){let n=e.result==="succeeded"&&e.no_work;return t("span",{class:"spaced",children:[t(zo,{state:n?"skipped":lg(e),reason:n?"no_work":e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:F({open:ps(e)}),children:["×",N(e.count)]}),t(La,{fire:e})]})}var mg=()=>[{title:r(`Due
计划时间`),width:Ln(),cell:e=>t("a",{href:F({open:ps(e)}),children:t(P,{at:e.scheduled_at,job:T(e)})})},Wo(),{title:r(`Outcome
结果`),width:290,ownLine:!0,cell:e=>t(cg,{fire:e})},{title:r(`Cause
原因`),least:200,ownLine:!0,cell:e=>t(Wt,{of:e,job:T(e)})},{title:r(`Duration
耗时`),width:90,show:"wide",cell:e=>t(at,{run:e})},{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(ee,{id:e.run_id??e.healed_by})}],ld=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id","no_work","healed","healed_by","heal_result","undone"],dg={name:"ledger",header:[...ld,"cause"],rowOf:e=>[...ld.map(n=>({count:1,...e})[n]),(e.failure??e.cause)?.text]},ug=["succeeded","failed","skipped","cancelled","ran","undecided"],pg=[...Qr,"lost"];function fg(){let{job:e,q:n,label:o}=Ke();return[oo(),e,n&&`*${n}*`,...o].filter(Boolean).join(" ")||r(`All jobs
所有作业`)}function hg(){let[e,n]=[v("outcome"),v("reason")];if(!(e&&e!=="skipped"))return n?Qr.includes(n)?n:void 0:e?"":"undone"}function gg({selection:e,rows:n}){let o=hg();if(o!==void 0){let[s,a]=[rt(v("from"),ke()),rt(v("to"),ke())];return t(E,{action:Xr(Ke(),fg(),Z(),{from:s,to:a,times:o})})}return!e.offered||wo(n).targets.length===0?null:t("button",{onClick:e.selectAll,children:r(`Select all to make up
全选以补跑`)})}function bg(){let e={...Ke(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,v(a)]))},n=ge("/v1/fires",e,{on:["fire","run"]}),o=ln(n,n.address,ps),s=t(h,{children:[t(tn,{selection:o,actions:[wo(o.rows)]}),o.rows.length===0&&t(gg,{selection:o,rows:n.rows??[]}),t(us,{address:n.address,format:dg})]});return t(M,{title:r(`Ledger
台账`),fill:!0,actions:s,children:[t(he,{children:[t(bt,{}),t(Ve,{name:"outcome",label:r(`Outcome
结果`),all:r(`Any outcome
所有结果`),words:ug}),t(Ve,{name:"reason",label:r(`Reason
原因`),all:r(`Any reason
所有原因`),words:pg}),t(zn,{})]}),t(Jn,{list:n,label:r(`Ledger
台账`),columns:mg(),keyOf:ps,selection:o,empty:r(`No due time matches the filter.
没有符合条件的记录。`)}),t(es,{})]})}f();f();var Ua=5,Va=({names:e=[],labels:n})=>[e.join(", "),to(n).join(", ")].filter(Boolean).join(" · ");function md({request:e}){return t(re,{rows:[[r(`Requested by
请求人`),e.requested_by?.map(Fe).join(", ")],[r(`Parameters
参数`),e.params&&to(e.params).map(n=>t("div",{children:t("code",{class:"command-line",children:n})},n))],[r(`Chosen nodes
所选节点`),e.nodes&&Va(e.nodes)],[r(`Hosts
主机`),e.host_count!==void 0&&(e.hosts?.join(", ")??"0")],[r(`Approvers
审批人`),e.approvers?.join(", ")],[r(`Second person
双人复核`),e.exclude_starter&&r(`Whoever requested the run cannot approve it.
请求此运行的人不能批准它。`)]]})}function cd(e,n,o,s){let a=s?!n.may_not_approve:n.may_reject,i=ie(e.id,`/tasks/${encodeURIComponent(o.task)}/${s?"approve":"reject"}`);return{verb:s?r(`Approve
批准`):r(`Reject
拒绝`),icon:s?"check":"cross",dangerous:!s,body:t(h,{children:[o.wait?.message&&t("p",{children:o.wait.message}),n.request&&t(md,{request:n.request}),t(G,{label:r(`Comment
备注`),name:"comment",maxLength:300})]}),targets:a?[{name:o.task,requires:{to:"operate",granted:!0},perform:l=>I("POST",i,{comment:B(l,"comment"),attempt:o.attempt.number})}]:[]}}var Ka=e=>e.items?.find(n=>n.wait);function fs({run:e}){let n=s=>s.wait?.kind==="approval",o=(e.tasks??[]).flatMap(s=>{let a=Ka(s);return a?[{task:s,shard:a}]:[]}).sort((s,a)=>Number(n(a.shard))-Number(n(s.shard)));return o.length===0?null:t(C,{tone:"info",children:[o.slice(0,Ua).map(({task:s,shard:a})=>t("div",{class:"wait",children:[t("p",{class:"spaced",children:[t("strong",{children:a.task}),t(J,{cause:a.waiting_cause&&{...a.waiting_cause,task:void 0},text:a.waiting,job:T(e)}),fe.value==="zh"&&a.wait?.message&&t("q",{children:a.wait.message}),a.wait?.run_id&&t(ee,{id:a.wait.run_id}),s.request&&t(h,{children:[t(E,{primary:!0,action:cd(e,s,a,!0)}),t(E,{action:cd(e,s,a,!1)})]})]}),s.request&&t(md,{request:s.request}),s.may_not_approve&&t("p",{children:r(`You cannot approve this: {why}
你不能批准：{why}`,{why:s.may_not_approve})})]},a.task)),o.length>Ua&&r(`and {n} more
另有 {n} 项`,{n:o.length-Ua})]})}f();H(["manual","手动"]);function Ga({run:e}){return e.delayed_until?t(O,{state:"delayed"}):t(O,{state:e.state==="pending"&&$(e.scheduled_at)>ke()?"committed":_n(e)})}var Qa=({part:e})=>!!e&&!e.tasks;function yg({run:e}){return Qa(e)?t(h,{children:r(`Marked as done
标记为完成`)}):t(h,{children:[e.part&&t(h,{children:[t("span",{class:"tag",title:e.part.tasks?.join(", "),children:r(`partial run
部分运行`)})," "]}),e.side&&t(h,{children:[t("span",{class:"tag",title:Za(),children:r(`side run
旁路运行`)})," "]}),e.idle?j("no_work"):(!(e.side??e.part)||(e.failure??e.cause??e.reason))&&t(Wt,{of:e,job:T(e)})]})}var Za=()=>r(`This is a side run, because it was given other parameters or nodes, or only some tasks. Its success starts no follower, satisfies no wait, and ends no other failure.
此运行使用了其他参数或节点，或只包含部分任务，因此是旁路运行。它的成功不会启动后续作业，不满足任何等待，也不会结束其他失败。`),Gn=()=>[{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(ee,{id:e.id})},Wo(),{title:r(`State
状态`),width:124,cell:e=>t(Ga,{run:e})},{title:r(`Due
计划时间`),width:Ln(),cell:e=>t("a",{class:"quiet",href:we(e.id),tabIndex:-1,children:t(P,{at:an(e),job:T(e)})})},{title:r(`Duration
耗时`),width:80,show:"minor",cell:e=>t(at,{run:e})},{title:r(`Started by
发起者`),width:102,show:"minor",cell:e=>t("span",{title:`${ro(e)}
${r(`Trigger
触发方式`)}: ${j(e.trigger)}`,children:ro(e)})},{title:r(`Nodes
节点`),width:120,show:"wide",cell:e=>t(zt,{names:e.nodes})},{title:r(`Cause
原因`),least:220,cell:e=>t(yg,{run:e})}],wg=()=>Gn().filter(({title:e})=>e!==r(`State
状态`)).map(e=>e.title===r(`Cause
原因`)?{...e,least:300}:e),dd={run:e=>e.id,namespace:e=>e.namespace,job:e=>e.job,version:e=>e.version,state:e=>e.state,trigger:e=>e.trigger,started_by:e=>e.started_by,approved_by:e=>e.approved_by?.join(", "),due_at:an,started_at:e=>e.started_at,ended_at:e=>e.ended_at,seconds:e=>e.started_at&&e.ended_at&&Pn(e,0)/1e3,retries:e=>e.retries??0,nodes:e=>e.nodes?.join(" "),params:e=>e.params&&JSON.stringify(e.params),reason:({failure:e,cause:n,reason:o,other_failures:s=[]})=>[(e??n)?.text??o,...s.map(a=>a.failure?.text)].join("; "),error_line:e=>e.error_line},kg={name:"runs",header:Object.keys(dd),rowOf:e=>Object.values(dd).map(n=>n(e))},vg=["state","trigger","node","from","to","by","failure_group"];function xg(){let e={...Ke(),...Object.fromEntries(vg.map(s=>[s,v(s)])),...v("state")==="failed"&&{state:"",failure_group:v("failure_group")||"any",by:v("by")||"ended"}},n=ge("/v1/runs",e,{on:["run"]}),o=ln(n,n.address,s=>s.id);return t(M,{title:r(`Runs
运行`),fill:!0,actions:t(h,{children:[t(tn,{selection:o,actions:[Qo(o.rows),Zo(o.rows)]}),t(us,{address:n.address,format:kg})]}),children:[t(he,{children:[t(bt,{}),t(De,{name:"node",label:r(`Node
节点`)}),t(Ve,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Ve,{name:"trigger",label:r(`Trigger
触发方式`),all:r(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","repeat","heal","backfill"]}),t(zn,{}),t(De,{name:"by",label:r(`Period applies to
时段依据`),text:v("by")==="ended"?r(`End of the run
运行结束时间`):void 0}),t(De,{name:"failure_group",label:r(`Cause
原因`),text:v("failure_group")==="any"?r(`Failures
失败`):r(`One group of failures
一组失败`)})]}),t(Jn,{list:n,label:r(`Runs
运行`),columns:v("state")==="failed"||v("failure_group")?wg():Gn(),keyOf:s=>s.id,selection:o,empty:r(`No run matches the filter.
没有符合条件的运行。`)})]})}var Xa={on:["run"],every:2e3};function Tg({id:e}){let n=R(Q(e),{on:["job"],job:e}),o=n.data,s=o?.paused?"paused":o?.shadow?"shadow":void 0,a=o&&!(s&&Se({to:"operate",namespace:o.namespace}));return t("li",{"aria-busy":!o&&!n.error,children:[t("div",{children:[t("strong",{class:"name",children:t($e,{id:e})})," ",s&&t(O,{state:s}),o?.description&&t("p",{class:"muted",children:o.description}),t(de,{of:n})]}),a&&t(E,{primary:!0,action:Bo([o])})]})}var Cg=()=>Gn().map(e=>e.title===r(`Job
作业`)?{...e,cell:n=>t("a",{class:"name",href:we(n.id),children:t($e,{id:T(n)})})}:e),_g=20;function Rg({id:e}){let{data:n}=R(ie(e,"",{no_output:!0}),{...Xa,run:e,every:5e3});return n?.tasks?.some(o=>o.request&&!o.may_not_approve)?t("section",{class:"card padded stack approval",children:[t("h2",{children:[r(`Waiting for your approval
等待你的审批`),": ",t("a",{href:we(e),children:U(T(n))})]}),t(fs,{run:n})]}):null}function Sg({namespace:e}){let n={namespace:e,started_by:qe(e)?void 0:ot.value?.name},o=R(S("/v1/runs",{...n,state:"pending,running",per_page:200}),Xa),s=R(S("/v1/runs",{...n,per_page:50}),Xa),a=o.data?.items.filter(c=>c.state==="running"&&c.started_by!==ot.value?.name),i=c=>e==="*"?c:`${c} · ${e}`,l=[{title:i(r(`Active runs
进行中的运行`)),answer:o,rows:o.data?.items},{title:i(r(`Latest runs
最近的运行`)),answer:s,rows:s.data?.items.filter(c=>!Qe(c))}];return t(h,{children:[a?.slice(-_g).map(({id:c})=>t(Rg,{id:c},c)),l.map(({title:c,answer:m,rows:d})=>t(A,{title:c,children:[t(de,{of:m}),t(q,{tall:!0,label:c,columns:Cg(),rows:d??(m.error&&[]),keyOf:({id:u})=>u,empty:r(`There are no such runs.
没有此类运行。`)})]},c))]})}function Pg(){let e=ot.value?.jobs??[],n=new Set(e.map(({namespace:o})=>o).filter(o=>!qe()&&qe(o)));return t(M,{title:r(`My jobs
我的作业`),children:[e.length===0?t(V,{children:r(`Your token or your groups name no jobs.
你的令牌或用户组未指定任何作业。`)}):t("ul",{class:"card own-jobs",children:e.map(T).map(o=>t(Tg,{id:o},o))}),[...n,"*"].map(o=>t(Sg,{namespace:o},o))]})}f();f();var Ya=["draining","maintenance","standby"],ud=(e,n)=>e.map(({name:o})=>({name:o,requires:{to:"administer"},perform:async s=>I("PUT",yn(o,"/status"),n(s))})),To=(e,n=1/0)=>({verb:r(`Drain
排空`),icon:"pause",dangerous:!0,body:t(h,{children:[t("p",{children:r(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(o=>o.status==="ready"&&!o.no_jobs).length>=n&&t(C,{tone:"warn",children:r(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),e.some(o=>o.needed_for_quorum)&&t(C,{tone:"warn",children:r(`If you stop this node now, the cluster loses its quorum and starts no jobs.
如果现在停止此节点，集群将失去法定人数，无法启动任何作业。`)}),t(G,{name:"deadline",label:r(`Deadline
截止期限`),placeholder:"30m",hint:r(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Pe,{name:"force",label:r(`Stop running tasks immediately
立即终止运行中的任务`)}),t(ce,{name:"status",label:r(`Node status
显示状态`),options:Ya.map(o=>[o,j(o)])})]}),targets:ud(e.filter(o=>o.status!=="left"),o=>({status:Ya.find(s=>s===B(o,"status")),deadline:Cn(o,"deadline","30m"),force:o.has("force")}))}),Co=e=>({verb:r(`Return to service
重新启用`),icon:"play",body:t("p",{children:r(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:ud(e.filter(n=>[...Ya,"faulty"].includes(n.set_status)),()=>({status:"ready"}))});async function Ag({name:e,labels:n={}},o){let s=Bi(B(o,"labels").split(`
`).map(l=>l.trim()).filter(Boolean)),a=Object.entries(s).filter(([l,c])=>n[l]!==c),i=Object.keys(n).filter(l=>!Object.hasOwn(s,l));a.length+i.length>0&&await I("POST",yn(e,"/labels"),{set:Object.fromEntries(a),remove:i})}var pd=e=>({verb:r(`Edit labels
编辑标签`),icon:"edit",body:t("label",{class:"field",children:[r(`Labels
标签`),t("textarea",{name:"labels",class:"mono",rows:6,spellcheck:!1,autofocus:!0,defaultValue:to(e.labels).join(`
`)}),t("small",{children:r(`Write one key=value on each line. Work that has been placed stays where it is.
每行写一个 key=value。已分配的任务保持在原节点。`)})]}),targets:e.worker&&e.status!=="left"?[{name:e.name,requires:{to:"administer"},perform:n=>Ag(e,n)}]:[]});f();f();var fd=(e,n)=>B(e,n)?Number(B(e,n)):void 0;async function hd(e,n){let o=Wi(n),s={script:B(n,"command"),nodes:o,all_nodes:!o,user:nn(n,"user"),timeout:Cn(n,"timeout","5m"),max_parallel:fd(n,"parallel"),max_failures:fd(n,"failures")};return I("POST",S(e,{namespace:nn(n,"namespace")}),s)}var Lg=async e=>t(Hi,{plan:await hd("/v1/commands/plan",e)}),ei=e=>({verb:r(`Run a command
运行命令`),icon:"play",body:t("div",{class:"stack",onKeyDown:n=>n.key==="Enter"&&n.preventDefault(),children:[t(G,{name:"command",class:"mono",label:r(`Command
命令`),hint:r(`A shell runs it once on each node. It is recorded in the audit log.
由 shell 在每个节点上运行一次。命令会记入审计日志。`),required:!0,autofocus:!0,spellcheck:!1}),t(zi,{candidates:n=>S("/v1/nodes",{q:n,per_page:qi+1}),initial:e}),t(ut,{dryRun:Lg}),t("div",{class:"field-grid",children:[t(G,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:ft(),required:!0}),t(G,{name:"user",label:r(`Run as user
运行用户`)}),t(G,{name:"timeout",label:r(`Timeout per node
每个节点的超时`),placeholder:"5m"}),t(G,{name:"parallel",type:"number",min:1,label:r(`Nodes at a time
同时运行的节点数`),placeholder:r(`All
全部`)}),t(G,{name:"failures",type:"number",min:0,label:r(`Failures to tolerate
允许的失败数`),placeholder:r(`All
全部`)})]})]}),targets:[{name:"",requires:{to:"apply"},perform:async n=>W(we((await hd("/v1/commands",n)).id))}]});f();var Og=e=>[2,10,50].filter(n=>e>=n).length;function gd(){let e=R("/v1/nodes/rtt",{on:["node"],every:1e4});return t(A,{title:r(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(X,{of:e,children:({nodes:n,rtt_ms:o,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":r(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),n.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:n.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),o[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:Og(l),children:i!==c&&(l?.toFixed(l<10?1:0)??t(Ce,{}))},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}f();var bd=["region","label","version"],wd=e=>({region:r(`Region
区域`),label:r(`Label
标签`),version:r(`Version
版本`)})[e];function Ng({by:e,name:n}){return n?e==="version"?t("span",{title:n,children:n}):t("a",{class:"name",href:on({region:null,label:null,[e]:n}),title:n,children:n}):t(Ce,{})}function yd({by:e,name:n,states:o,n:s}){if(s===0)return t(h,{children:"0"});let a=t(O,{state:o.at(-1)??"",children:N(s)});return e==="version"||!n?a:t("a",{href:on({q:null,region:null,label:null,[e]:n,state:o.join()}),children:a})}var jg=e=>[{title:wd(e),cell:({name:n})=>t(Ng,{by:e,name:n})},{title:r(`Ready
就绪`),width:130,cell:({ready:n,nodes:o})=>`${N(n)} / ${N(o)}`},{title:r(`Unreachable
失联`),width:120,cell:({name:n,unreachable:o})=>t(yd,{by:e,name:n,states:["suspect","down"],n:o})},{title:r(`Faulty
故障`),width:100,show:"minor",cell:({name:n,faulty:o})=>t(yd,{by:e,name:n,states:["faulty"],n:o})},{title:r(`Out of service
已停用`),width:110,show:"minor",cell:n=>N(n.out_of_use)},{title:r(`Running
运行中`),width:90,show:"minor",cell:({running:n})=>N(n)},{title:r(`Load
负载`),width:240,cell:({load:n,capacity:o})=>t(Ye,{used:n,limit:o})}];function kd({summary:e}){let n=bd.find(i=>i===v("by"))??"region",o=r(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=bd.map(i=>[i,wd(i)]),a=e[`${n}s`];return t(A,{title:o,class:"worker-totals",actions:t(Ge,{label:r(`Group by
分组方式`),value:n,options:s,onChange:i=>Le({by:i})}),children:[t(q,{label:o,columns:jg(n),rows:a,keyOf:({name:i})=>i,empty:r(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(C,{tone:"info",children:r(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}H(["leader","主节点"],["worker","工作节点"]);var gs={on:["node","leader"],every:1e3},bs=(e={})=>R(S("/v1/nodes/summary",e),{on:["node"],every:3e3}),ys=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,hs=e=>e.worker?r(`worker
工作节点`):e.leader?r(`leader
主节点`):e.voter?r(`voter
投票者`):r(`non-voter
无投票权`),ti=({region:e,zone:n})=>[e,n].filter(Boolean).join(" / ");function ni({node:e}){if(!e.lease_until)return t(Ce,{});let n=$(e.lease_until)-ke();return n>0?t("span",{class:"ticking",children:oe(n)}):t(O,{state:"down",children:r(`expired
已过期`)})}function oi({node:e}){let n=je(e.clock_offset??"");return Number.isNaN(n)?t(Ce,{}):t("span",{class:"ticking",children:(n<=-.5?"−":"+")+oe(n)})}var ri=({node:e})=>e.no_jobs?t(h,{children:r(`no jobs
不运行作业`)}):t(Ye,{used:e.load,limit:e.capacity});function vd({total:e=0,available:n=0}){return e?t(Ye,{used:e-n,limit:e,text:`${Math.round((1-n/e)*100)}%`}):t(Ce,{})}function si({node:{name:e,fault:n,set_status:o,measured:s}}){return!n||o!=="faulty"&&!s?.probe?.error?null:t(C,{tone:"bad",children:r(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:n.reason})})}var Td=()=>[{title:r(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:Yn(e),title:e,children:e})},{title:r(`Status
状态`),width:130,cell:e=>t(O,{state:e.status})},{title:r(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:hs(e)}):hs(e)},{title:r(`Load
负载`),width:180,cell:e=>t(ri,{node:e})},{title:r(`Running
运行中`),width:80,show:"minor",cell:e=>N(e.running)},{title:r(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(vd,{total:e?.memory_total,available:e?.memory_available})},{title:r(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(vd,{total:e?.disk_total,available:e?.disk_available})},{title:r(`Lease
租约`),width:116,show:"minor",cell:e=>t(ni,{node:e})},{title:r(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(oi,{node:e})},{title:r(`Region
区域`),show:"minor",cell:e=>ti(e)||t(Ce,{})},{title:r(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],xd="/v1/nodes?role=server&per_page=1000",Cd=[{to:"administer"},{to:"apply"}],$g=100,Fg=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function Eg({summary:e}){let{q:n,label:o}=Ke(),s={q:n,label:o,region:v("region").trim(),state:v("state")},a=bs(s).data?.workers,i=S("/v1/nodes",{role:"worker",...s,page_token:v("page"),per_page:$g}),l=R(i,gs),c=ln(l,i,({name:u})=>u,Cd),m=l.data?.next_page_token,d=l.data?.items.length??0;return t(A,{title:r(`Workers
工作节点`),class:"workers",actions:t(h,{children:[t(tn,{selection:c,actions:[To(c.rows,ys(e)),Co(c.rows)]}),c.rows.length>0&&t(E,{action:ei(c.rows.map(({name:u})=>u))})]}),children:[t(he,{children:[t(Pt,{name:"q",label:r(`Filter by name
按名称筛选`),main:!0}),t(Pt,{name:"region",label:r(`Region
区域`)}),t(Pt,{name:"label",label:r(`Label: key=value
标签：键=值`)}),t(Ve,{name:"state",label:r(`Status
状态`),all:r(`Any state
所有状态`),words:Fg})]}),t(de,{of:l}),t(q,{label:r(`Workers
工作节点`),columns:Td().filter(({title:u})=>u!==r(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:u})=>u,selection:c,empty:r(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:r(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),m&&t("a",{href:F({page:m}),children:r(`Next page
下一页`)}),v("page")&&t("a",{href:F({page:null}),children:r(`First page
第一页`)})]})]})}function Dg(){let e=R(xd,gs),n=bs().data,o=ln(e,xd,({name:s})=>s,Cd);return t(M,{title:r(`Nodes
节点`),actions:t(h,{children:[t(tn,{selection:o,actions:[To(o.rows,ys(n)),Co(o.rows)]}),t(E,{action:ei(o.rows.map(({name:s})=>s))})]}),children:[t(de,{of:e}),e.data?.items.map(s=>t(si,{node:s},s.id)),t(q,{label:r(`Nodes
节点`),columns:Td(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:o,empty:""}),n&&n.workers.nodes+n.workers.left>0&&t(h,{children:[t(kd,{summary:n}),t(Eg,{summary:n})]}),t(gd,{})]})}function Ig({error:{kind:e,namespace:n,job:o,text:s,fix:a,since:i,more:l}}){return t(C,{tone:"warn",children:[t("div",{class:"spaced",children:[t("strong",{children:j(e)}),t(P,{at:i}),n&&o&&t(st,{id:T({namespace:n,job:o})})]}),t("div",{children:yt(s)}),t("div",{children:r(`Suggested fix: {fix}
建议的处理方法：{fix}`,{fix:a})}),l&&t("div",{children:r(`Further errors of this kind: {more}
另有 {more} 个同类错误`,{more:l})})]})}function _d({total:e,available:n}){return t(Ye,{used:e-n,limit:e,text:`${po(e-n)} / ${po(e)}`})}var ai=(e=[])=>e.length>0&&e.map(n=>t("div",{children:n},n)),Rd=({job:e,task:n,node:o,error:s})=>`${e}/${n} · ${s??o}`;function Mg({node:{name:e,fault:n,measured:o,quarantined:s}}){let a=R(s?yn(e,"/details"):null,{on:["node","run"]}).data,i=o?.probe;return!n&&!s?null:t("div",{class:"card padded",children:t(re,{rows:[[r(`Failed starts
失败的启动`),ai([...new Set(n?.failed.map(Rd))])],[r(`Successful starts on other nodes
其他节点上成功的启动`),ai([...new Set(n?.worked?.map(Rd))])],[r(`Latest probe
最近一次探测`),n&&i?.fault===n.index&&(i.error??j("succeeded"))],[r(`Quarantined tasks
已隔离的任务`),ai(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function Jg({node:e}){let n=e.measured,o=e.status_set_at&&t(h,{children:[j(e.set_status)," · ",t(P,{at:e.status_set_at})," ",Fe(e.status_set_by)]});return t(h,{children:[t("div",{class:"card padded",children:t(re,{rows:[[r(`Load
负载`),t(ri,{node:e})],[r(`Processors
处理器`),n&&t(Ye,{used:n.average,limit:n.cores,text:`${n.average.toFixed(2)} / ${n.cores}`})],[r(`Memory
内存`),n&&t(_d,{total:n.memory_total,available:n.memory_available})],[r(`Disk
磁盘`),n&&t(_d,{total:n.disk_total,available:n.disk_available})]]})}),t(re,{rows:[[r(`Role
角色`),hs(e)],[r(`Status
状态`),o],[r(`Deadline
截止期限`),e.evict_at&&t(P,{at:e.evict_at})],[r(`Last contact
最近联系`),t(Rn,{at:e.last_contact})],[r(`Lease
租约`),t(ni,{node:e})],[r(`Clock
时钟偏差`),t(oi,{node:e})],[r(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:N(e.applied_index)})],[r(`Address
地址`),e.http],[r(`Join token
加入令牌`),e.enrollment?.token],[r(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[r(`Region
区域`),ti(e)],[r(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[r(`Joined
加入时间`),t(P,{at:e.joined_at})],[r(`Last crash
最近一次崩溃`),e.crashes&&t(P,{at:e.crashes.at(-1)})],[r(`Certificate expiry
证书到期时间`),n?.findings?.expiries?.map(({subject:s,until:a})=>t("div",{children:[t(P,{at:a})," ",t("small",{children:s})]},s))],[r(`Labels
标签`),e.labels&&t(gt,{of:e.labels})]]}),n?.disk_nearly_full&&t(C,{tone:"warn",children:n.output_cut?r(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):r(`The disk is nearly full.
磁盘即将写满。`)}),n?.backup_error&&t(C,{tone:"warn",children:r(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:n.backup_error})}),n?.findings?.errors?.map((s,a)=>t(Ig,{error:s},a))]})}function Bg({node:e}){let n=R(S("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(A,{title:r(`Latest runs
最近的运行`),actions:t("a",{href:S("/ui/runs",{node:e}),children:r(`All
全部`)}),children:[t(ve,{of:n.data}),t(X,{of:n,children:({items:o,incomplete:s})=>t(q,{label:r(`Latest runs
最近的运行`),columns:Gn(),rows:o,keyOf:({id:a})=>a,empty:s?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`None yet.
暂无。`)})})]})}function qg({name:e}){let n=R(yn(e,"/details"),gs),o=bs().data,s=n.data?.node,a=n.error?.status===404?{data:{}}:n,i=s?[s]:[],l=t(h,{children:[t(E,{primary:!0,action:Co(i)}),s&&t(E,{action:pd(s)}),s&&t(E,{action:Go({node:s.name},s.silence)}),t(E,{action:To(i,ys(o))})]});return t(M,{title:s?.name??e,aside:s&&t(h,{children:[t(O,{state:s.status}),t(ol,{silence:s.silence})]}),actions:l,children:t(X,{of:a,children:()=>s?t(h,{children:[t(si,{node:s}),t(Mg,{node:s}),t(Jg,{node:s}),t(hl,{node:s.name}),t(Bg,{node:s.name})]}):t(C,{tone:"bad",children:r(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}f();f();function zg({outcome:e,signal:n,exit_code:o,error:s="",error_line:a,note:i,late_result:l,idle_timeout:c}){let m=c&&r(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:c}),u=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?n?r(`killed by {signal}
被信号 {signal} 终止`,{signal:n}):r(`exit code {code}
退出码 {code}`,{code:String(o)}):s,p=a&&!u.includes(a)?`${a} (${u||j(e??"")})`:u,g=l&&!l.counted?r(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:j(l.outcome??"")}):"";return[m,p,g,i].filter(Boolean).join("; ")}var Wg=e=>!!(e.node||e.started_at);function Hg(e,n){let o=e.shards>1||n.name?`${e.name}/${n.name??n.shard}`:e.name,s=n.wait?"waiting":n.state,i=[...n.past??[],...Wg(n.attempt)?[n.attempt]:[]].map(d=>{let p=!d.node&&d.outcome==="succeeded"?n.reason:d.outcome?zg(d):n.waiting;return{key:`${e.name} ${n.shard} ${d.number}`,name:o,task:e,shard:n,attempt:d,state:d.outcome??s,result:s,why:p?.length?p:d.placed??"",cause:d.outcome?void 0:n.waiting_cause}}),l=i.at(-1)?.state===s,c=i.length===0||["pending","skipped","succeeded"].includes(n.state);if(l||!c)return i;let m=n.waiting??n.reason??"";return[...i,{key:`${e.name} ${n.shard}`,name:o,task:e,shard:n,state:s,result:s,why:m,cause:n.waiting_cause}]}function ws({tasks:e=[]}){return e.flatMap(n=>{let o=new Set(n.items?.filter(({state:y})=>y==="skipped").map(({name:y})=>y)),a=(n.left_out??[]).filter(y=>!o.has(y)).map(y=>{let k=`${n.name}/${y}`;return{key:k,name:k,task:n,state:"skipped",result:"skipped",counts:!0,why:r(`no shard: the node was unreachable, faulty or outdated when the task started
没有分片：任务启动时该节点无法访问、有故障或版本过旧`)}}),i=n.marked_done?r(`Marked as done
标记为完成`):n.omitted_as?r(`It is not part of this run.
此次运行不包含该任务。`):n.reason??"",l=n.omitted_as?"omitted":n.state,c={key:n.name,name:n.name,task:n,state:l,result:l,counts:!0,why:i};if(!n.items?.length)return[c];let m=n.state==="skipped"&&!n.skipped,d=n.state==="failed"?n.shards-n.items.length:0,u=n.not_reached?` (${n.not_reached.slice(0,20).join(", ")}${n.not_reached.length>20?", …":""})`:"",p=d>0?[{...c,counts:!1,why:r(`Shards that were not started: {n}
未启动的分片：{n} 个`,{n:d})+u}]:[],g=n.items.map(y=>Hg(n,y));return m||n.marked_done?[...[...g.flat(),...a].map(y=>({...y,result:n.state,counts:!1})),c]:[...g.flatMap(y=>y.map(k=>k===y.at(-1)?{...k,counts:!0}:k)),...a,...p]})}var It=({attempt:e})=>!!(e?.started_at&&e.node),Qn=({task:e,shard:n})=>n?.child_run_id??e.child_run_id;function ks(e){let n=e.filter(It),o=n.find(({shard:a,task:i})=>a?.state==="failed"&&!i.marked_done)?.shard;return n.findLast(({shard:a})=>a===o)??e.find(a=>a.counts&&a.result==="failed")??n.find(({state:a})=>a==="running")??n.at(-1)??e.findLast(Qn)}function Sd(e,n,o="",s=""){let a=e.filter(i=>i.task.name===n&&(o===""||i.shard?.shard===Number(o)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(o===""?ks(a):a.findLast(It))??a.at(-1)}f();f();f();function Pd(e,n){let o=e.toSorted((c,m)=>c.from-m.from),s=o[0]?.from??0,a=[],i=s;for(let{from:c,to:m}of o)c>i&&a.push({from:i,to:c}),i=Math.max(i,m);let l=a.sort((c,m)=>m.to-m.from-(c.to-c.from)).slice(0,n);return c=>l.reduce((m,{from:d,to:u})=>m-Math.max(Math.min(c,u)-d,0),c-s)}f();f();f();var Ug=250,Ad=500;function Ld({attempt:{run:e,task:n,shard:o,attempt:s},grep:a,running:i,zone:l,onChoose:c}){let[m,d]=_();if(pe(()=>{let y=new AbortController,k=setTimeout(()=>{zr({run:e,task:n,shard:o,attempt:s},{grep:a,ignore_case:!0},Ad,y.signal).then(w=>y.signal.aborted||d({grep:a,found:w}),w=>y.signal.aborted||d({grep:a,error:Y(w).message}))},Ug);return()=>{clearTimeout(k),y.abort()}},[e,n,o,s,a,i]),m?.grep!==a)return t(Oe,{});if(!m.found)return t(C,{tone:"bad",children:m.error});let{lines:u,limited:p,missing:g}=m.found,b=qr({grep:a,ignore_case:!0});return t("div",{class:"matches",children:[t("small",{role:"status",children:[p?r(`The first {count} matching lines
前 {count} 个匹配的行`,{count:Ad}):r(`Matching lines: {count}
匹配的行数：{count}`,{count:u.length}),g&&` · ${r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:g})}`]}),u.map(y=>t("button",{class:y.stream,onClick:()=>c(y),children:[t("span",{class:"stamp",children:y.time&&ze(Date.parse(y.time),l).slice(11,19)}),t(Wr,{line:y.text,pattern:b})]},`${y.stream} ${y.offset}`))]})}f();var mt=18,Vg=3;function Kg(e,{rows:n,unwrapped:o,chosenAt:s},a){let i=e.chosenAt<0?Vg*mt:e.chosenAt*mt-e.scrolled;if(s>=0&&i>-mt&&(e.chosenAt<0||i<e.height)){let u=a<e.height?Math.max(a-2*mt,0):i;return s*mt-Math.min(i,u)}let l=e.unwrapped===o?0:Math.min(2,e.rows.length-1),c=Math.max(Math.floor(e.scrolled/mt),l),m=e.rows[c],d=m?om(n,m):-1;return d<0?0:e.scrolled+(d-c)*mt}function Od(e,{rows:n,unwrapped:o,chosenAt:s},a){let i=ne({rows:[],unwrapped:[],chosenAt:-1,scrolled:0,height:0}),{height:l}=An(e);return!a&&n!==i.current.rows&&(i.current.scrolled=e.current?.scrollTop??0),be(()=>{let[c,m,d]=[e.current,i.current,{rows:n,unwrapped:o,chosenAt:s}];!c||m.rows===n&&m.chosenAt===s&&m.height===l&&!a||(c.scrollTop=a?c.scrollHeight:Kg(m,d,l),i.current={...d,scrolled:c.scrollTop,height:l},c.dispatchEvent(new Event("scroll")))},[e,n,o,a,s,l]),i}f();var Gg=400;function Qg({buffer:e},{loaded:n,complete:o},s){let{behind:a}=e.extent;return s.leap??!n?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!o)?"newer":void 0}function Nd(e,n,o){let[s,a]=_({reads:0,loaded:!1,complete:!1}),i=ne(!1),l=Qg(e,s,n),{running:c,following:m}=n;return pe(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let g={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&o()}catch(b){g={error:Y(b).message}}i.current=!1,a(b=>({...b,...g,reads:b.reads+1}))},u=l==="newer"&&c&&(m||e.buffer.extent.behind===0),p=setTimeout(()=>{d()},s.error?Tn:u?Gg:0);return()=>clearTimeout(p)},[e,l,c,m,s,o]),s}f();f();var Zg=/\x1b\[[0-9;?]*[A-Za-z]|[^]/gu,Xg=/^[ -~]*$/;function Yg(e,n,o){for(let s=0;s<e.text.length;s+=n)o.push({...e,start:s,text:e.text.slice(s,s+n)})}function eb(e,n,o,s){let a={start:0,colors:"",width:0},i="",l=c=>s.push({...e,start:a.start,text:a.colors+e.text.slice(a.start,c)});for(let{0:c,index:m}of e.text.matchAll(Zg)){if(c.startsWith("\x1B[")){c.endsWith("m")&&(i=c==="\x1B[0m"?"":i+c);continue}let d=c>=" "&&c<="~"?1:o(c);a.width>0&&a.width+d>n&&(l(m),a={start:m,colors:i,width:0}),a.width+=d}l(e.text.length)}function jd(e,n,o){let s=[];for(let a of e)Xg.test(a.text)?a.text.length>n?Yg(a,n,s):s.push(a):eb(a,n,o,s);return s}H(["off","已关闭"]);var _o=vi("wrap",["on","off"],"off"),tb=103,nb=10,ob=8.5;function rb(e){let n=document.createElement("canvas").getContext("2d");if(!n)return;let{fontSize:o,fontFamily:s}=getComputedStyle(e);n.font=`${o} ${s}`;let a=n.measureText("0").width,i=new Map([["	",ob]]);return{column:a,widthOf:c=>{let m=i.get(c)??n.measureText(Ir(c)).width/a;return i.set(c,m),m}}}function $d(e,n){let{width:o}=An(e),s=_o.value==="on"&&o>0?e.current:null,a=ye(()=>s&&rb(s),[s]),i=a?Math.max(Math.floor((o-tb)/a.column),nb):0;return ye(()=>a?jd(n,i,a.widthOf):n,[n,i,a])}H(["off","已关闭"]);var ii=100;function sb({row:e,next:n,zone:o,chosen:s}){let{stream:a,piece:i,start:l,time:c,text:m}=e;return t(h,{children:[t("div",{class:a,"aria-current":s||void 0,children:[t("span",{class:"stamp",children:c>0&&i===0&&!l&&ze(c,o).slice(11,19)}),t("bdi",{children:t(Xt,{text:m})})]}),_o.value==="on"&&!n?.start&&t("br",{})]})}function Fd({attempt:e,job:n,searchesJob:o,running:s,title:a,actions:i,line:l="",children:c}){let[m]=_(()=>new Jr(e)),[d,u]=_(()=>nm(l)),[p,g]=_(!d),[b,y]=_(d),[k,w]=_(""),L=ne(null),{rows:D,extent:z}=m.buffer,ae=$d(L,D),Te=ye(()=>d&&!b?rm(ae,d,k):-1,[ae,d,b,k]),{top:Be,bottom:pt,first:et,last:Yt}=Uo(L,ae.length,mt),en=p?ae.length<ii:Be<ii,te=Od(L,{rows:ae,unwrapped:D,chosenAt:Te},p),tt=Ct(()=>{te.current.rows=[],te.current.chosenAt=-1,y(void 0)},[te]),nt=Nd(m,{running:s,following:p,nearTop:en,nearBottom:pt>ae.length-ii,leap:b},tt),Rs=({currentTarget:me})=>{let bn=me.scrollHeight-me.scrollTop-me.clientHeight<mt/2;!bn&&me.scrollTop<te.current.scrolled&&g(!1),bn&&me.scrollTop>te.current.scrolled&&z.behind===0&&g(!0),te.current.scrolled=me.scrollTop},hn=me=>{g(me==="end"),u(typeof me=="object"?me:void 0),y(me)},Xn=Z(n),Mt=v("regexp")==="true",gn=_o.value==="on",Po=`${e.task}/${e.shard} #${e.attempt}`,Ss=z.before===0&&m.buffer.ranges.some(me=>me.first>0);return t("section",{class:"card log","aria-label":r(`Log of {attempt}
{attempt} 的日志`,{attempt:Po}),children:[t("div",{class:"card-head",children:[t("h2",{children:a}),t("div",{class:"actions",children:[t("small",{children:po(z.size)}),t("input",{type:"search","aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:k,onInput:me=>w(me.currentTarget.value)}),t("button",{class:"mono","aria-pressed":Mt,"aria-label":r(`Regular expression
正则表达式`),title:r(`Regular expression
正则表达式`),onClick:()=>Le({regexp:!Mt}),children:".*"}),t("button",{"aria-pressed":gn,title:r(`Wrap long lines
长行自动换行`),onClick:()=>_o.value=gn?"off":"on",children:r(`Wrap
换行`)}),t("button",{onClick:()=>hn("start"),children:r(`Start
开头`)}),t("button",{"aria-pressed":p,onClick:()=>hn("end"),children:s?r(`Follow
跟随`):r(`End
末尾`)}),t("a",{class:"button icon-button",href:bi(fo(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":r(`Download
下载`),title:r(`Download
下载`),children:t(se,{name:"download"})}),i]})]}),c,nt.error&&t(C,{tone:"bad",children:nt.error}),m.missing&&t(C,{tone:"warn",children:r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:m.missing})}),Ss&&Be===0&&t(C,{tone:"info",children:r(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),k&&o&&t("a",{class:"search-all",href:Ne(n,"logs",{grep:k,regexp:Mt,ignore_case:!0}),children:r(`Search all runs of this job
搜索此作业的所有运行`)}),k&&t(Ld,{attempt:e,grep:Br({text:k,regexp:Mt}),running:s,zone:Xn,onChoose:hn}),t("div",{class:gn?"lines wrapped":"lines",ref:L,tabIndex:0,role:"group","aria-label":Po,onScroll:Rs,children:[t("div",{style:{height:`${ae.length*mt}px`,paddingTop:`${et*mt}px`},children:ae.slice(et,Yt).map((me,bn)=>t(sb,{row:me,next:ae[et+bn+1],zone:Xn,chosen:Hr(me,ae[Te])},`${me.stream} ${me.offset} ${me.piece} ${me.start??0}`))}),!nt.loaded&&!nt.error&&t(Oe,{}),nt.loaded&&ae.length===0&&t(V,{children:s?r(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):r(`There is no output.
没有输出。`)})]})]})}f();function ab(e){let{outcome:n,output_bytes:o,call:s}=e.attempt??{};return!!Qn(e)||It(e)&&(!n||n==="lost"||!!o||!!s)}function li(e,n,o){let s=ne(void 0),a=s.current?.scope===o?s.current.key:void 0,i=a===n?.key?n:e.find(c=>c.key===a),l=i&&ab(i)?i:n;return s.current={scope:o,key:l?.key},l}f();var ib=3,Zn=e=>e.map((n,o)=>t("code",{children:n},o)),Ed=e=>e&&Zn(Object.entries(e).map(([n,o])=>`${n}=${o}`));function Dd({list:{first:e=[],total:n,dropped:o}}){if(o)return t("span",{class:"muted",children:r(`No longer kept
已不再保留`)});let s=r(`{n} item|{n} items
{n} 个条目`,{n});return n<=ib?t(h,{children:n===0?s:Zn(e)}):t("details",{children:[t("summary",{children:s}),Zn(e),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})}function Id({run:e,one:{task:n,shard:o}}){let s=ie(e.id,`/tasks/${encodeURIComponent(n.name)}/values`,{shard:o?.shard}),a=R(qe(e.namespace)||e.command?null:s),{shard_items:i,shard_range:l,call_params:c,output:m,items:d}=a.data??{},u=o?.name===l||i?.total===1&&o?.name===i.first?.[0];return t("div",{class:"values",tabIndex:0,role:"group","aria-label":r(`Parameters and output
参数和输出`),children:[t(de,{of:a}),t(re,{rows:[[r(`Shard number
分片编号`),o?.name&&!n.per_node&&String(o.shard)],[n.per_node?r(`Node
节点`):r(`Shard name
分片名称`),o?.name&&!u&&Zn([o.name])],[r(`Items of the shard
分片的条目`),i&&t(Dd,{list:i})],[r(`Range of the shard
分片的范围`),l&&Zn([l])],[r(`Parameters of the run
运行的参数`),Ed(e.params)],[r(`Parameters of the called run
被调用运行的参数`),Ed(c)],[r(`Output
输出`),m?Zn([m]):n.unread],[r(`Items in the output
输出中的条目`),d&&t(Dd,{list:d})]]})]})}var ci=4,Ro=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"});function lb(e){let n=_t("task").slice(0,ci).flatMap((o,s)=>Sd(e,o,_t("shard")[s],_t("attempt")[s])??[]);return n.length>0?[...new Set(n)]:[ks(e)??[]].flat()}function Md(e,n){let o=lb(n),[s]=o,a=JSON.stringify([e.id,e.retries,_t("task"),_t("shard"),_t("attempt")]),i=li(n,s,a);return!i||i===s||o.length>1?{shown:o}:{shown:[i],newer:s}}function So(e){let n=e.length>1?e.filter(o=>o.attempt):e;return F({task:n.map(({task:o})=>o.name),shard:n.flatMap(({shard:o})=>o?String(o.shard):[]),attempt:n.flatMap(({attempt:o})=>o?String(o.number):[]),line:null})}var vs=e=>!e.command&&!qe(e.namespace);function cb({one:e,href:n}){return t("a",{class:"button newer-log",href:n,children:[r(`Switch to
切换到`)," ",t(cn,{name:e.name,number:e.attempt?.number})," ",t(O,{state:e.state})]})}function mb({id:e,caller:n,others:o,children:s}){let{data:a}=R(ie(e,"",{no_output:!0}),m=>({on:["run"],run:e,every:m&&Qe(m)?1500:void 0})),i=a?ws(a):[],l=ks(i),c=li(i,l,String(a?.retries));return!a||!c||!(It(c)||Qn(c))?t(h,{children:s}):t(Jd,{run:a,one:c,others:o,caller:n,newer:l===c?void 0:l},c.key)}function Jd({run:e,one:n,others:o,caller:s,newer:a}){let{task:i,shard:l,attempt:c,state:m}=n,d=s?`${s.name} › ${n.name}`:n.name,u=t(h,{children:[t(cn,{name:d,number:c?.number}),t(O,{state:m}),s&&t(ee,{id:e.id})]}),p=t(h,{children:[a&&t(cb,{one:a,href:s?we(e.id):So([a])}),o.length>0&&t("a",{class:"button icon-button",href:So(o),"aria-label":r(`Close
关闭`),title:r(`Close
关闭`),children:t(se,{name:"cross"})})]}),g=Qn(n),b=s?.values??t(Id,{run:e,one:n},`${i.state} ${g??""}`);if(!l||!c||!It(n)){let w=t(A,{title:u,actions:p,children:[b,t(V,{children:[t("p",{children:i.wait_driver?r(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):r(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),g&&t("p",{children:[r(`Called run
被调用的运行`)," ",t(ee,{id:g})]}),n.why&&t(J,{cause:n.cause,text:n.why,job:T(e)})]})]});return g?t(mb,{id:g,caller:{name:d,values:b},others:o,children:w},g):w}let y={run:e.id,task:i.name,shard:l.shard,attempt:c.number},k=o.length===0&&!s?v("line"):"";return t(Fd,{attempt:y,job:T(e),searchesJob:vs(e),running:!c.outcome,title:u,actions:p,line:k,children:b},k)}function db({one:{name:e,attempt:n}}){return n?.call?.executor?t(re,{rows:[[r(`Task
任务`),`${e} #${n.number}`],[r(`Executor
执行器`),n.call.executor],[r(`Log ID
日志 ID`),t("code",{children:n.call.log_id})]]}):null}function ub(){let e=new AbortController,n=new MutationObserver(Ro);n.observe(document.querySelector("main")??document,{childList:!0,subtree:!0}),e.signal.addEventListener("abort",()=>n.disconnect());for(let o of["wheel","pointerdown","keydown"])addEventListener(o,()=>e.abort(),{signal:e.signal});return Ro(),()=>e.abort()}function Bd({run:e,shown:n,newer:o}){let s=v("line");return pe(()=>s?ub():void 0,[s]),t(h,{children:[n.map(a=>t(db,{one:a},a.key)),t("div",{class:"logs",children:n.map(a=>t(Jd,{run:e,one:a,others:n.filter(i=>i!==a),newer:o},a.key))})]})}f();function qd({progress:{percent:e,message:n}}){let o=Math.floor(e);return t("span",{title:n,children:[t("span",{class:"meter",role:"progressbar","aria-label":r(`Reported progress
任务报告的进度`),"aria-valuenow":o,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",o,"% ",n]})}function pb({one:{attempt:e,state:n},axis:o}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(o.offsetOf(l)/o.length,0),1)*100,[a,i]=[s($(e.started_at)),s($(e.ended_at)||1/0)];return t("div",{class:"gantt",children:t("span",{class:We(n).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function fb({attempt:e}){if(!e?.started_at)return[];let n=$(e.started_at);return[{from:n,to:$(e.ended_at)||(e.outcome?n:1/0)}]}function hb({task:e,why:n}){let o=e.state==="waiting"?e.depends_on:void 0;return n||(o?.length?r(`after {job}
在 {job} 之后`,{job:o.slice(0,5).join(", ")+(o.length>5?", …":"")}):"")}var gb=24,mi=100;function bb(e,n,o){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=ye(()=>s(e),[e]),i=a.length>mi?s(e.slice(n,o+1)).slice(0,mi):a,l=R(i.length>0&&!qe()?S("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function xs(e,n,o){let s=o&&t(nl,{href:F({sort:n}),children:e});return{title:e,head:s,sorted:o!==n?void 0:n==="duration"?"descending":"ascending"}}function zd({run:e,tries:n,rows:o,order:s,shown:a}){let[[i,l],c]=_([0,mi]),m=Ct((w,L)=>c([w,L]),[]),d=bb(o,i,l),u=ye(()=>n.flatMap(fb),[n]),p=ye(()=>Pd(u,e.retries??0),[u,e.retries]),g={offsetOf:p,length:Math.max(p($(e.ended_at)||No.value),1)},b=u.length>0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:oe(g.length)})]}),y=ye(()=>n.some(({attempt:w})=>w?.call),[n]),k=[{...xs(r(`Task
任务`),"shard",s),least:200,text:({name:w,attempt:L})=>ul(w,L?.number),cell:w=>t("a",{href:So([w]),onClick:Ro,"aria-current":a.includes(w)||void 0,children:t(cn,{name:w.name,number:w.attempt?.number})})},{...xs(r(`State
状态`),"state",s),width:164,cell:({state:w})=>t(O,{state:w})},{...xs(y?r(`Executor or node
执行器或节点`):r(`Node
节点`),"node",s),width:y?190:100,show:"minor",cell:({attempt:w,shard:L})=>w?.call?.executor&&!qe(e.namespace)?t("a",{href:S("/ui/executors",{ns:e.namespace,app:w.call.app}),title:w.call.executor,children:w.call.executor.replace(/^http:\/\/|\/$/g,"")}):t(zt,{names:[d.get(w?.node??"")??(w?.node===L?.attempt.node?L?.node_name:void 0)]})},{title:r(`Timeline
时间线`),show:"minor",head:b||void 0,cell:w=>t(pb,{one:w,axis:g})},{...xs(r(`Duration
耗时`),"duration",s),width:96,show:"minor",cell:({attempt:w})=>w?.outcome&&!w.ended_at?t(Ce,{}):t(at,{run:w})},{title:r(`Details
详情`),least:240,cell:w=>{let L=w.attempt===w.shard?.attempt&&!w.shard?.waiting&&w.shard?.progress;if(L)return t(qd,{progress:L});let D=w.attempt===w.shard?.attempt&&(w.shard?.child_run_id??w.task.child_run_id),z=hb(w);return t(h,{children:[D&&t(ee,{id:D})," ",(z||!D)&&t(J,{cause:w.cause,text:z,job:T(e)})]})}},{title:r(`Show this log beside the others
并排显示此日志`),head:t(Vo,{children:r(`Show this log beside the others
并排显示此日志`)}),width:48,cell:w=>It(w)&&!a.includes(w)&&t("a",{class:"button icon-button plain pin",onClick:Ro,href:So([...a.slice(0,ci-1),w]),"aria-label":r(`Show this log beside the others
并排显示此日志`),title:r(`Show this log beside the others
并排显示此日志`),children:t(se,{name:"split"})})}];return t(q,{label:r(`Attempts
尝试`),tall:n.length<=gb,columns:k,rows:o,onRange:m,keyOf:({key:w})=>w,isCurrent:w=>a.includes(w),empty:r(`No task or shard matches the filter.
没有符合条件的任务或分片。`)})}f();var di=["state","shard","duration","start","node"],yb=10,Ts=({task:e})=>e.shards>1,Cs=e=>e.length>yb||e.some(Ts);function wb(e){let n=new Map(e.flatMap(({shard:o})=>o?.node_name?[[o.attempt.node,o.node_name]]:[]));return({attempt:o})=>o?.call?.executor??n.get(o?.node??"")??""}var kb=new Intl.Collator("en",{numeric:!0});function vb(e,n,o){let s=ke(),a=n==="node"?[...new Set(e.map(o))].sort(kb.compare):[],i=new Map(a.map((m,d)=>[m,m?d:a.length])),l={shard:()=>0,state:({result:m})=>Et(m),duration:({attempt:m})=>m&&(m.ended_at||!m.outcome)?-Pn(m,s):0,start:({attempt:m})=>$(m?.started_at)||Number.MAX_SAFE_INTEGER,node:m=>i.get(o(m))??0}[n];return e.map(m=>({one:m,rank:l(m)})).sort((m,d)=>m.rank-d.rank).map(({one:m})=>m)}function Wd(e,{state:n,task:o,words:s,order:a}){let i=Do(s),l=wb(e),c=d=>`${d.name} ${d.shard&&Ts(d)?d.shard.shard:""} ${l(d)}`,m=e.filter(d=>!o||d.task.name===o).filter(d=>!n||d.counts&&d.result===n).filter(d=>i.length===0||no(c(d),i));return vb(m,a,l)}function _s(e){let n=new Map;for(let{result:s}of e.filter(a=>a.counts))n.set(s,(n.get(s)??0)+1);let o=s=>s==="succeeded"?-1:Et(s);return[...n].sort(([s],[a])=>o(s)-o(a))}H(["By node","按节点"],["By start time","按开始时间"],["By task and shard","按任务和分片"],["Failures first","失败优先"],["Longest first","耗时最长优先"]);var xb={state:"Failures first",shard:"By task and shard",duration:"Longest first",start:"By start time",node:"By node"};function Tb({tries:e,order:n,rows:o}){return t(he,{children:[t(Pt,{name:"q",label:r(`Task, shard or node
任务、分片或节点`),main:!0}),t(Ve,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:_s(e).map(([s])=>s)}),t("select",{name:"sort","aria-label":r(`Order
排序`),value:n,onChange:s=>W(F({sort:s.currentTarget.value})),children:di.map(s=>t("option",{value:s,children:r(xb[s])},s))}),t(De,{name:"of",label:r(`Task
任务`)}),t("small",{role:"status",children:o<e.length&&r(`Rows: {rows} of {all}
{rows} / {all} 行`,{rows:o,all:e.length})})]})}function Hd({run:e,tries:n,shown:o}){let s=Cs(n),[a,i,l]=[v("state"),v("of"),v("q")],c=di.find(g=>g===v("sort"))??(s?"state":"shard"),m=ye(()=>Wd(n,{state:a,task:i,words:l,order:c}),[n,a,i,l,c]),d=ne(null),u=JSON.stringify([a,i,l,c]),p=ne(u);return be(()=>{p.current!==u&&d.current?.querySelector(".table")?.scrollTo(0,0),p.current=u},[u]),t("div",{ref:d,children:[(s||m.length<n.length)&&t(Tb,{tries:n,order:c,rows:m.length}),t(zd,{run:e,tries:n,rows:m,order:s?c:void 0,shown:o})]})}f();var Ud=e=>n=>typeof n=="string"?n:n.id!==e.id&&W(we(n.id));async function Cb(e,n,o){try{return t(Fn,{...await Nt(e.id,n,o)})}catch(s){if(Y(s).status!==409||!n.mark_done||n.mark_unstarted)throw s;let a=await nr(e.id,{...n,mark_unstarted:!0}).then(Ds,()=>"");if(!a)throw s;return t(C,{tone:"warn",children:r(`These steps never ran: {steps}. To run them, retry each called run, where you can mark the failed step as done, and then retry this run. To pass them without running, select the option above.
以下步骤从未运行：{steps}。若要运行它们，请先重试各个被调用的运行（可在其中将失败的步骤标记为完成），再重试本次运行。若要直接跳过，请勾选上方的选项。`,{steps:a})})}}function _b({run:{tasks:e=[],cancelling:n,owed:o=[]}}){let s=["failed","cancelled","upstream_failed","skipped"].flatMap(i=>e.filter(l=>l.state===i&&(i==="skipped"?o.includes(l.name):l.wait_driver!=="approval")));if(s.length===0)return null;let a=r(`Mark as done, if you have done the work by hand
将已手动处理的任务标记为完成`);return t("div",{class:"field",role:"group","aria-label":a,children:[a,t("div",{class:"spaced",children:[s.slice(0,jn).map(({name:i,shards:l,state:c})=>t(Pe,{name:"done",value:i,label:l<=1?i:c==="failed"&&!n?r(`{task} (its failed shards)
{task}（失败的分片）`,{task:i}):r(`{task} (all {n} shards; with max_failures, only those that started)
{task}（全部 {n} 个分片；设置了 max_failures 时仅限已启动的分片）`,{task:i,n:l})},i)),s.length>jn&&r(`and {n} more
另有 {n} 项`,{n:s.length-jn})]}),s.some(i=>i.wait_driver==="job")&&t(Pe,{name:"unstarted",label:r(`In the called runs, also pass the steps that never ran
同时跳过被调用运行中从未运行的步骤`)})]})}var Rb=e=>t("p",{children:r(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function Vd({run:e}){let{job:n,version:o,current_version:s}=e,a=e.changed_jobs??(s?[{job:n,version:o,current_version:s}]:[]);if(a.length===0)return null;let i=Qe(e)?r(`Continue with the current version
用当前版本继续`):r(`Retry with the current version
用当前版本重试`);return t(C,{tone:"warn",children:[t(Es,{jobs:a}),t("p",{children:r(`This uses the old version. To use the current one, choose “{action}” instead.
此操作使用旧版本。如需使用当前版本，请改选“{action}”。`,{action:i})})]})}function ui(e,n){let o=bl(e)&&(!n||!!e.changed_jobs),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:n,from_tasks:[B(c,"from")].filter(Boolean),mark_done:c.has("done")?c.getAll("done"):void 0,mark_unstarted:c.has("done")&&c.has("unstarted")||void 0}),i=c=>Cb(e,a(c),c),l=async c=>(await Nt(e.id,a(c),c)).start().then(Ud(e));return{verb:n?r(`Retry with the current version
用当前版本重试`):r(`Retry
重试`),icon:"retry",body:t(h,{children:[t(yl,{}),n?t(Es,{jobs:e.changed_jobs??[]}):t(Vd,{run:e}),s.length>0&&t(ce,{name:"from",label:r(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",r(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(_b,{run:e}),t(ut,{dryRun:i})]}),targets:o?[{...On(e,""),perform:l}]:[]}}var Kd=e=>({verb:r(`Continue with the current version
用当前版本继续`),icon:"retry",body:Rb(e),targets:Qe(e)&&e.current_version?[On(e,"/update")]:[]});function Gd(e){let n=e.tasks?.filter(c=>c.failed>0&&!c.marked_done)??[],o=c=>Qe(e)?void 0:Nt(e.id,{},c).catch(()=>{}),s=c=>!!c?.keep&&!c.mark_done,a=async c=>{let{questions:m=[],options:d,effect:u}=await o(c)??{},p=t("p",{children:r(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)});return t(Fn,{questions:m,effect:m.length===0||s(d)?p:u})},i=async c=>{let m=await o(c);if(m?.questions.length&&!s(m.options))return m.start().then(Ud(e));let d=B(c,"task"),u=n.find(({name:b})=>b===d)?.items,p=Rt(c,"shards").map(b=>{let y=/^\d+$/.test(b)?Number(b):u?.find(({name:k})=>k===b)?.shard;if(y===void 0)throw new le(r(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:d,shard:b}));return y}),g=s(m?.options)||c.has("anyway");return I("POST",ie(e.id,`/tasks/${encodeURIComponent(d)}/retry`),{shards:p,keep:g})},l=n.some(c=>c.shards>1);return{verb:r(`Retry one task
重试单个任务`),icon:"retry",override:{reason:"needs_answer",label:r(`Keep what has succeeded, and retry the shards anyway
保留已成功的部分，仍然重试这些分片`)},body:t(h,{children:[t(Vd,{run:e}),t(ce,{name:"task",label:r(`Task
任务`),options:n.map(({name:c})=>[c,c])}),l&&t(G,{name:"shards",label:r(`Shards
分片`),hint:r(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)}),t(ut,{dryRun:a})]}),targets:n.length>0&&(e.tasks_total>1||l)?[{...On(e,""),perform:i}]:[]}}f();var pi=4;function Qd({tries:e,task:n}){let o=fe.value==="zh"?"，":", ",s=n&&!n.marked_done&&n.state!=="skipped"?n.shards-(n.items?.length??0):0;return t("span",{class:"counts",children:[_s(e).map(([a,i],l)=>t(h,{children:[l>0&&o,t("a",{class:We(a).tone,href:F({state:a,of:n?.name,q:null,view:null}),"aria-current":v("state")===a&&v("of")===(n?.name??"")||void 0,children:[N(i)," ",j(a)]})]},a)),s>0&&`${o}${N(s)} ${j("not_started")}`]})}function Zd({tries:e}){let n=[...new Set(e.filter(a=>a.shard&&Ts(a)).map(({task:a})=>a))],o=n.sort((a,i)=>Et(a.state)-Et(i.state)).slice(0,pi),s=e.some(({task:a})=>a!==o[0]);return t("ul",{class:"run-summary",children:[s&&t("li",{children:[o.length>0&&t("span",{class:"muted",children:r(`All tasks and shards
所有任务和分片`)}),t(Qd,{tries:e})]}),o.map(a=>t("li",{children:[t("span",{class:"muted",children:a.name}),t(Qd,{tries:e.filter(i=>i.task===a),task:a}),t("small",{children:a.duration?oe(je(a.duration)):a.started_at&&t(at,{run:a})})]},a.name)),n.length>pi&&t("li",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:n.length-pi})})]})}var fi=20;function Sb({run:e}){let n=Object.entries(e.task_last_success??{});return t("span",{class:"spaced",children:[n.slice(0,fi).map(([o,s])=>t("span",{class:"tag",children:[o,": ",s?t(P,{at:s,job:T(e)}):r(`none yet
暂无`)]},o)),n.length>fi&&r(`and {n} more
另有 {n} 项`,{n:n.length-fi})]})}function Pb({run:e}){let n=T(e);return t(re,{rows:[[r(`Run
运行`),t("span",{class:"mono",children:e.id})],[r(`Command
命令`),e.command&&t("code",{class:"command-line",children:e.command})],[r(`Namespace
命名空间`),e.command&&e.namespace],[r(`Version
版本`),vs(e)&&t("a",{href:Ne(n,"source",{version:e.version}),children:e.version})],[r(`Trigger
触发方式`),j(e.trigger)],[r(`Started by
发起者`),e.started_by&&ro(e)],[r(`Requested by
请求人`),e.requested_by?.map(Fe).join(", ")],[r(`Chosen nodes
所选节点`),e.selection&&Va(e.selection)],[r(`Tasks on other nodes
在其他节点上运行的任务`),e.selection?.elsewhere?.join(", ")],[r(`Approved by
批准者`),e.approved_by?.join(", ")],[e.caller?r(`Called by
调用方`):r(`Upstream run
上游运行`),e.upstream_run_id&&t(ee,{id:e.upstream_run_id})],[r(`Due
计划时间`),t(P,{at:an(e),job:n})],[r(`Time (run.time)
时间（run.time）`),e.run_time&&t(P,{at:e.run_time,job:n})],[r(`Previous success (run.last_success)
上次成功（run.last_success）`),e.last_success&&t(P,{at:e.last_success,job:n})],[r(`Previous success of each task (run.task_last_success)
各任务的上次成功（run.task_last_success）`),e.task_last_success&&t(Sb,{run:e})],[r(`Started
开始时间`),t(P,{at:e.started_at,job:n})],[r(`Duration
耗时`),t(at,{run:e})],[r(`Tasks finished
已结束任务`),e.tasks_total>1&&`${N(e.tasks_done)} / ${N(e.tasks_total)}`],[r(`Workspace
工作区`),e.workspace_node&&t(zt,{names:[e.workspace_node]})],[r(`Parameters
参数`),e.params&&t(gt,{of:e.params})],[r(`Archived
已归档`),e.archived&&r(`The run can be read, but not retried.
此运行可以查看，但无法重试。`)]]})}function Ab({run:e}){let n=ie(e.id,"/why",{lang:fe.value}),o=R(qe(e.namespace)?null:n,{on:["run"],run:e.id,every:Qe(e)?2e3:void 0}).data;if(!o?.cause||Qe(e)&&e.tasks?.some(i=>i.name===o.cause?.task&&Ka(i)))return null;let s=e.state==="succeeded"&&o.cause.kind!=="slow",a=fe.value==="zh"&&!o.untranslated?.some(({cause:i})=>i.text===o.cause?.text);return t(C,{tone:We(e.state).tone==="good"||e.delayed_until?"info":"warn",children:[t("details",{children:[t("summary",{children:[t(J,{cause:a?void 0:o.cause,text:o.cause.text,job:T(e),frame:s?Zi:void 0}),e.error_line&&t("code",{class:"error-line",children:e.error_line})]}),t(Hn,{why:o,job:T(e)})]}),t(Xi,{of:e,job:T(e)})]})}function Lb({run:e}){let n=e.tasks?.filter(o=>o.marked_done)??[];return n.length===0?null:t(C,{tone:"info",children:n.map(({name:o,marked_done:s})=>t("p",{class:"spaced",children:[t("strong",{children:o}),t("span",{children:s?.by?r(`Marked as done by {name}
由 {name} 标记为完成`,{name:Fe(s.by)}):r(`Marked as done
标记为完成`)}),t(P,{at:s?.at,job:T(e)})]},o))})}function Ob({part:{tasks:e,only:n,source_run_id:o}}){if(!e)return t(C,{tone:"info",children:r(`This run only records that a person has marked its time as done. No task has run.
此运行仅记录有人已将它的时间标记为完成，没有运行任何任务。`)});let s={tasks:e.join(", ")};return t(C,{tone:"info",children:[n?r(`This is a partial run of only {tasks}.
这是部分运行，只包含 {tasks}。`,s):r(`This is a partial run of {tasks} and the tasks that follow.
这是部分运行，包含 {tasks} 及其后的任务。`,s)," ",o&&t(h,{children:[r(`The results of omitted tasks come from this run:
未包含的任务的结果取自运行`)," ",t(ee,{id:o})]})]})}function Nb({run:e,task:n}){let o=R(Q(T(e))).data;return o?t(E,{action:ns(o,n,e)}):null}function jb({run:e}){let n=ye(()=>ws(e),[e]),{shown:o,newer:s}=Md(e,n),a=v("view")==="graph"?"graph":"attempts",i=[["attempts",r(`Attempts
尝试`)],["graph",r(`Graph
依赖图`)]],l=e.tasks_total>1&&t(h,{children:[e.state==="succeeded"&&!Qa(e)&&vs(e)&&t(Nb,{run:e,task:o[0]?.task.name}),t(Ge,{label:r(`Tasks
任务`),value:a,options:i,onChange:c=>W(F({view:c}))})]});return t(h,{children:[t(Pb,{run:e}),e.late_result&&t(C,{tone:e.late_result.counted?"info":"warn",children:r(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),e.part&&t(Ob,{part:e.part}),e.side&&t(C,{tone:"info",children:Za()}),t(Lb,{run:e}),t(Ab,{run:e}),qe(e.namespace)&&e.state!=="succeeded"&&(e.failure??e.reason)&&t(C,{tone:"warn",children:t(Wt,{of:e,job:T(e)})}),t(fs,{run:e}),t(A,{title:r(`Tasks
任务`),actions:l,class:"attempts",children:[Cs(n)&&t(Zd,{tries:n}),a==="graph"?t(is,{tasks:e.tasks?.map(Ja)??[],shape:`${e.id} ${e.version}`,linkOf:({name:c})=>F({task:c,shard:null,attempt:null,line:null}),current:o[0]?.task.name}):t(Hd,{run:e,tries:n,shown:o})]}),t(Bd,{run:e,shown:o,newer:s})]})}function $b({id:e}){let n=R(ie(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&Qe(s)&&!s.delayed_until?700:void 0})),o=n.data;return t(M,{title:o?.command?r(`Run of a command
命令的运行`):o?r(`Run of {job}
{job} 的运行`,{job:U(T(o))}):r(`Run {id}
运行 {id}`,{id:e}),heading:o&&!o.command?t(h,{children:[t(st,{id:T(o)})," ",t("span",{class:"muted",children:"/"})," ",r(`Run
运行`)]}):void 0,fill:!0,zone:Z(o&&T(o)),aside:o&&t(Ga,{run:o}),actions:o&&!o.archived&&t(h,{children:[!o.command&&t(h,{children:[t(E,{primary:!0,action:ui(o,!!o.changed_jobs),shortcut:"r"}),o.changed_jobs&&t(E,{action:ui(o,!1)}),t(E,{action:Gd(o)}),t(E,{action:Kd(o)})]}),t(E,{action:Zo([o])})]}),children:[t(X,{of:n,children:s=>t(jb,{run:s},fe.value)}),n.error?.status===404&&!qe()&&t("p",{children:[r(`A skipped time has no run, and an old run may no longer be kept. The ledger may still show the outcome.
跳过的时间没有运行，较早的运行也可能已不再保留。台账中可能仍有其结果。`)," ",t("a",{href:"/ui/ledger",children:r(`Ledger
台账`)})]})]})}f();var Xd=({job:e},n)=>Ne(T(e),"trends",{range:v("range"),task:n}),Fb=()=>[{title:r(`Task
任务`),share:18,cell:e=>t("a",{href:Xd(e,e.task),title:e.task,children:e.task})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:e})=>t(vo,{of:e})},{title:r(`Job
作业`),cell:e=>t("a",{class:"name trend-job",href:Xd(e),title:T(e.job),children:t($e,{id:T(e.job)})})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:e})=>t(Dt,{of:e.before})},{title:r(`Usually
通常耗时`),width:100,show:"minor",cell:({change:e})=>t(Dt,{of:e.usual})}];function Eb({report:e}){let{tasks:n,total:o,skipped_jobs:s}=e,a=[s&&r(`{n} job was not examined in time. Filter to include it.|{n} jobs were not examined in time. Filter to include them.
有 {n} 个作业未能在时限内检查。请缩小筛选范围。`,{n:s}),e.more_tasks&&r(`A job has so many tasks that some were not examined.
某个作业的任务过多，部分任务未检查。`),o>n.length&&r(`These are the largest {n} of {total} slowdowns. Filter to see the others.
共有 {total} 个任务变慢，这里是变慢最多的 {n} 个。筛选后可查看其余任务。`,{n:n.length,total:o})].filter(Boolean);return a.length>0?t(C,{tone:"warn",children:a.join(" ")}):null}function Db(){let e=S("/v1/slowdowns",{...Ke(),...ms(Z())}),n=R(e,{every:5*Fo}),o=n.data;return t(M,{title:r(`Trends
趋势`),aside:t("span",{class:"muted",children:r(`Tasks that have become slower
变慢的任务`)}),fill:!0,children:[t(he,{children:[t(bt,{}),t(ds,{})]}),t(de,{of:n}),t(ve,{of:o}),o&&t(Eb,{report:o}),(o??!n.error)&&t(q,{main:!0,label:r(`Tasks that have become slower
变慢的任务`),columns:Fb(),rows:o?.tasks,outdated:n.of!==e,keyOf:({job:s,task:a})=>`${T(s)} ${a}`,empty:r(`No task of {n} job has become slower.|No task of {n} jobs has become slower.
{n} 个作业中没有任务变慢。`,{n:o?.jobs??0})}),t(ls,{})]})}f();var hi=["waiting","running"];function Ib(){let e=hi.filter(n=>n===v("state"));return t(M,{title:r(`Current tasks
当前任务`),fill:!0,children:[t(he,{children:[t(bt,{}),t(Ve,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:hi})]}),t(gl,{main:!0,answer:pl({...Ke(),limit:fl}),states:e.length>0?e:hi})]})}export{Up as Apply,Zp as Audit,rf as Autoscale,ff as Calendar,pf as Calendars,cf as Cron,fp as Edit,Cf as Events,Fu as Executors,Pf as Failures,og as Job,bg as Ledger,Pg as MyJobs,qg as Node,Dg as Nodes,yf as Pool,bf as Pools,Np as Receivers,$b as Run,xg as Runs,gp as Secrets,Dp as Silences,Db as Slowdowns,Ib as Tasks,Rp as Tokens,mu as bulkRetry};

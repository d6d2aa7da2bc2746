import{$ as K,$a as ht,$b as we,A as si,Aa as Vn,Ab as Pi,B as gn,Ba as bi,Bb as M,C as ai,Ca as yi,Cb as Ri,D as Be,Da as wi,Db as It,E as pt,Ea as vi,Eb as Ai,F as as,Fa as Ft,Fb as Li,G as Ne,Ga as ki,Gb as Ni,H as nt,Ha as xi,Hb as Oi,I as ii,Ia as So,Ib as nn,J as ee,Ja as ze,Ka as Po,Kb as Cn,L as D,M as A,Ma as ms,Mb as Oo,N as z,Na as L,O as li,Oa as Ro,P as T,Pa as Ao,Pb as Ce,Q as le,Qb as _n,R as Ae,Rb as J,S as Q,Sb as jo,T as re,Ta as Ti,Tb as ji,U as ft,Ua as Zt,V as Ve,Va as ue,Vb as $i,Wa as _t,Wb as $o,X as Co,Xa as Ue,Y as F,Ya as Ee,Za as Un,Zb as Ge,_ as Gt,_a as Ci,_b as Ei,a as tt,aa as ci,ab as Ke,ac as Fi,b as Je,ba as bn,bb as Xt,bc as mt,c as Se,ca as yn,cb as Yt,cc as Di,d as wo,db as _i,dc as Eo,e as ut,ea as S,eb as en,ec as Ii,f as be,fb as Y,fc as us,g as vo,ga as is,gb as St,gc as Sn,hb as E,hc as Fo,i as Ya,ia as mi,ib as Te,ic as Mi,j as ei,ja as di,jb as R,jc as Ji,k as ti,ka as H,kb as kn,kc as Bi,l as ni,la as qe,lb as Oe,lc as Do,ma as ye,mb as xn,mc as qi,na as ls,nb as ot,nc as zi,oa as cs,ob as Lo,oc as Wi,pa as Qt,pb as ds,pc as Hi,q as hn,qa as Ct,qb as ne,qc as on,r as oi,ra as wn,rb as Dt,rc as Vi,s as ko,sa as vn,sb as Tn,sc as Ui,ta as ui,tb as rt,tc as Ki,u as t,ua as pi,ub as tn,uc as Gi,v as ie,va as fi,vb as Si,w as xo,wa as hi,wb as gt,wc as Mt,xa as Hn,xb as je,y as To,ya as gi,yb as Kn,z as ri,za as _o,zb as No}from"./chunk-VSMCMA2K.js";import{$ as oe,A as j,B as _,C as _e,D as G,E as P,F as te,G as Me,H as ge,I as Le,J as pn,K as Wn,L as os,M as $t,N as rs,O as Et,P as Za,S as fn,T as w,U as Tt,V as Pe,W as $,X as U,Y as Re,_ as xe,b as g,ba as Xa,d as Va,da as yo,ea as ss,fa as I,g as C,h as de,i as fe,j as X,k as he,l as xt,n as bo,o as Ua,q as Ka,r as Ga,t as Qa,u as V,v as ae,y as O,z as r}from"./chunk-XAS6DGU2.js";import{a as Rd,b as Ad,c as p,d as v}from"./chunk-TB6AB2C4.js";var _c=Rd((PP,Cc)=>{"use strict";p();var Ht=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],Up=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,Qs=class e{static escapeForHtml(n){return new e().escapeForHtml(n)}static linkify(n){return new e().linkify(n)}static ansiToHtml(n,o){return new e().ansiToHtml(n,o)}static ansiToJson(n,o){return new e().ansiToJson(n,o)}static ansiToText(n,o){return new e().ansiToText(n,o)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(Ht[c][m].color);let n=[0,95,135,175,215,255],o=(c,m,d)=>n[c]+", "+n[m]+", "+n[d],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(o(c,m,d));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(n){return n.replace(/[&<>\"]/gm,o=>o=="&"?"&amp;":o=='"'?"&quot;":o=="<"?"&lt;":o==">"?"&gt;":"")}linkify(n){return n.replace(Up,o=>`<a href="${o}">${o}</a>`)}ansiToHtml(n,o){return this.process(n,o,!0)}ansiToJson(n,o){return o=o||{},o.json=!0,o.clearLine=!1,this.process(n,o,!0)}ansiToText(n,o){return this.process(n,{hyperlinks:!!(o&&o.hyperlinks)},!1)}process(n,o,s){let a=this;o==null&&(o={});let i=n.split(o.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();o.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),o.clearLine=/\r/.test(n);let c=i.map(m=>this.processChunk(m,o,s));if(o&&o.json){let m=a.processChunkJson("",o);return m.content=l,m.clearLine=o.clearLine,c.unshift(m),o.remove_empty&&(c=c.filter(d=>!d.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(n,o,s){o=typeof o>"u"?{}:o;let a=o.use_classes=typeof o.use_classes<"u"&&o.use_classes,i=o.key=a?"class":"color",l={content:n,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:o.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};o.hyperlinks&&(l.link=null);let c=n.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=o.hyperlinks&&n.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[n,"","","m",m[2]]),!c)return l;let d=l.content=c[4],u=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let f=this;for(m&&(f.link=m[1]||null);u.length>0;){let h=u.shift(),b=parseInt(h);if(isNaN(b)||b===0)f.fg=f.bg=null,f.decorations=[];else if(b===1)f.addDecoration("bold");else if(b===2)f.addDecoration("dim");else if(b===3)f.addDecoration("italic");else if(b===4)f.addDecoration("underline");else if(b===5)f.addDecoration("blink");else if(b===7)f.addDecoration("reverse");else if(b===8)f.addDecoration("hidden");else if(b===9)f.addDecoration("strikethrough");else if(b===21)f.removeDecoration("bold");else if(b===22)f.removeDecoration("bold"),f.removeDecoration("dim");else if(b===23)f.removeDecoration("italic");else if(b===24)f.removeDecoration("underline");else if(b===25)f.removeDecoration("blink");else if(b===27)f.removeDecoration("reverse");else if(b===28)f.removeDecoration("hidden");else if(b===29)f.removeDecoration("strikethrough");else if(b===39)f.fg=null;else if(b===49)f.bg=null;else if(b>=30&&b<38)f.fg=Ht[0][b%10][i];else if(b>=90&&b<98)f.fg=Ht[1][b%10][i];else if(b>=40&&b<48)f.bg=Ht[0][b%10][i];else if(b>=100&&b<108)f.bg=Ht[1][b%10][i];else if(b===38||b===48){let y=b===38;if(u.length>=1){let x=u.shift();if(x==="5"&&u.length>=1){let k=parseInt(u.shift());if(k>=0&&k<=255)if(!a)this.PALETTE_COLORS||f.setupPalette(),y?f.fg=this.PALETTE_COLORS[k]:f.bg=this.PALETTE_COLORS[k];else{let N=k>=16?"ansi-palette-"+k:Ht[k>7?1:0][k%8].class;y?f.fg=N:f.bg=N}}else if(x==="2"&&u.length>=3){let k=parseInt(u.shift()),N=parseInt(u.shift()),B=parseInt(u.shift());if(k>=0&&k<=255&&N>=0&&N<=255&&B>=0&&B<=255){let q=k+", "+N+", "+B;a?y?(f.fg="ansi-truecolor",f.fg_truecolor=q):(f.bg="ansi-truecolor",f.bg_truecolor=q):y?f.fg=q:f.bg=q}}}}}if(f.fg!=="ansi-truecolor"&&(f.fg_truecolor=null),f.bg!=="ansi-truecolor"&&(f.bg_truecolor=null),f.fg===null&&f.bg===null&&f.decorations.length===0&&f.link===null)return l;{let h=[],b=[],y={};return l.fg=f.fg,l.bg=f.bg,l.fg_truecolor=f.fg_truecolor,l.bg_truecolor=f.bg_truecolor,l.decorations=f.decorations,l.decoration=f.decorations.slice(-1).pop()||null,o.hyperlinks&&(l.link=f.link),l.was_processed=!0,l}}processChunk(n,o,s){o=o||{};let a=this.processChunkJson(n,o,s),i=o.use_classes;if(a.decorations=a.decorations.filter(h=>{if(h==="reverse"){a.fg||(a.fg=Ht[0][7][i?"class":"color"]),a.bg||(a.bg=Ht[0][0][i?"class":"color"]);let b=a.fg;a.fg=a.bg,a.bg=b;let y=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=y,a.isInverted=!0,!1}return!0}),o.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],d={},u=h=>{let b=[],y;for(y in h)h.hasOwnProperty(y)&&b.push("data-"+y+'="'+this.escapeForHtml(h[y])+'"');return b.length>0?" "+b.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(h=>{if(i){c.push("ansi-"+h);return}h==="bold"?c.push("font-weight:bold"):h==="dim"?c.push("opacity:0.5"):h==="italic"?c.push("font-style:italic"):h==="hidden"?c.push("visibility:hidden"):h==="strikethrough"?m.push("line-through"):m.push(h)}),m.length&&c.push("text-decoration:"+m.join(" "));let f=a.content;return(!a.link||l.length||c.length||Object.keys(d).length)&&(i?f='<span class="'+l.concat(c).join(" ")+'"'+u(d)+">"+f+"</span>":f='<span style="'+l.concat(c).join(";")+'"'+u(d)+">"+f+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(f='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+f+"</a>"),f}addDecoration(n){this.decorations.indexOf(n)<0&&this.decorations.push(n)}removeDecoration(n){let o=this.decorations.indexOf(n);for(;o>=0;)this.decorations.splice(o,1),o=this.decorations.indexOf(n)}};Cc.exports=Qs});p();p();p();p();p();var st=(e=[],n,o)=>e.map((s,a)=>a===n?{...s,...o}:s),Qe=(e=[],n)=>e.filter((o,s)=>s!==n),Gn=(e=[],n,o)=>[...e.filter(s=>s!==n),...o?[n]:[]];function Jt(e,n=[]){let o=n.find(s=>/[,，]/.test(s)&&e.includes(s));return o?e.split(o).flatMap((s,a)=>[...a>0?[o]:[],...Jt(s,n)]):e.split(/[,，]/).map(s=>s.trim()).filter(Boolean)}p();var bt=e=>typeof e=="object"&&e!==null&&Object.getPrototypeOf(e)===Object.prototype;function fs(e){let n=o=>Object.fromEntries(Object.entries(o).sort(([s],[a])=>s<a?-1:1));return JSON.stringify(e??null,(o,s)=>bt(s)?n(s):s)}var at=(e,n)=>fs(e)===fs(n),Qi=new Set(["tasks","params","receivers","files","pools"]),Zi=new Set("add after approvers at depends_on holidays mention mute on one_of overlap_by shared_with to values workdays".split(" "));function ps(e,n,o){let s=c=>{let m=new Map;return c.map(d=>{let u=fs(Qi.has(e)&&bt(d)?d.name:d),f=(m.get(u)??0)+1;return m.set(u,f),`${f} ${u}`})},[a,i]=[s(n),s(o)],l=!Qi.has(e)&&!Zi.has(e)&&a.length===i.length&&i.filter((c,m)=>c!==a[m]).length===1;return new Map((l?a:i).map((c,m)=>[c,o[m]]))}function Ld(e,n,o){let s=i=>[...i.keys()].filter(l=>!e.has(l)).sort(),a=([i,l])=>!(n.has(i)&&o.has(i))&&!at(n.get(i),l)&&!at(o.get(i),l);return!at(s(n),s(o))&&[...e].some(a)}function Io(e,n,o){let s=[],a=(l,c,m,d,u)=>{let[f,h,b]=[ps(c,m,m),ps(c,m,d),ps(c,m,u)];if(Ld(f,h,b))return;let y=[...new Set([...b.keys(),...h.keys()])].flatMap((x,k)=>{let N=h.get(x)??b.get(x),B=bt(N)&&typeof N.name=="string"?N.name:k+1,q=i(`${l} ${B}`,"",f.get(x),h.get(x),b.get(x));return q===void 0?[]:[q]});return y.length===0&&d.length>0&&u.length>0?void 0:y},i=(l,c,m,d,u)=>{if(at(d,m))return u;if(at(u,m)||at(u,d))return d;let f=[m,d,u].filter(h=>h!==void 0);if(f.every(bt)&&(c!==""||d&&u)){let h=[...new Set(f.flatMap(Object.keys))],b=(x,k)=>bt(x)&&Object.hasOwn(x,k)?x[k]:void 0,y=x=>i(`${l} ${x}`,x,b(m,x),b(d,x),b(u,x));return Object.fromEntries(h.map(x=>[x,y(x)]).filter(([,x])=>x!==void 0))}if(f.every(Array.isArray)&&(Zi.has(c)||f.flat().every(bt))){let h=y=>y??[],b=a(l,c,h(m),h(d),h(u));if(b)return b}return s.push(l.trim()),d};return{merged:i("","",e,n,o),overlaps:s}}V(["off","已关闭"]);function me(e,n){let[o]=C(()=>e);return s=>at(n(s),n(o))?o:s}var Pt=Ua(0);function el(e){fe(()=>{if(e)return Pt.value++,()=>{Pt.value--}},[e])}function W(e){let{label:n,value:o,onChange:s,error:a,hint:i=a,rows:l,wide:c,masked:m,type:d="text",...u}=e,f=bo(),h=me(o,N=>N?.replace(/\r\n?/g,`
`)??""),[b]=C(/[\r\n]/.test(o??"")),y=l??(b?1:void 0),x=a!==void 0;el(x);let k={...u,id:f,value:o??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":x,"aria-describedby":i&&`${f}-hint`,onInput:N=>s(h(N.currentTarget.value))};return t("div",{class:c??y?"field wide":"field",children:[t("label",{for:f,children:n}),y?t("textarea",{...k,class:"mono",rows:Math.min(20,Math.max(y,k.value.split(`
`).length))}):t("input",{...k,type:d,class:m?"masked":void 0}),i&&t("small",{id:`${f}-hint`,children:i})]})}function Pn({value:e,onChange:n,...o}){let[s=[]]=C(e),[a,i]=C(s.join(", ")),l=me(e,(m=[])=>m);return t(W,{...o,value:a,onChange:m=>{i(m),n(l(Jt(m,s)))}})}function Mo({value:e,onChange:n,hint:o,...s}){let[a,i]=C(e?.toString()??""),l=d=>/^\s*\d{0,15}\s*$/.test(d),c=d=>{i(d),l(d)&&n(d.trim()?Number(d):void 0)},m=l(a)?void 0:r(`Enter a whole number.
请输入整数。`);return t(W,{...s,inputMode:"numeric",error:m,hint:m??o,value:a,onChange:c})}var Rn=({spec:e,change:n,stored:o})=>t(g,{children:[t(W,{label:r(`Name
名称`),name:"name",readOnly:!!o,value:e.name,onChange:s=>n({name:s})}),t(W,{label:r(`Namespace
命名空间`),name:"namespace",readOnly:!!o,value:e.namespace,onChange:s=>n({namespace:s})})]});function We({label:e,name:n,value:o,options:s,onChange:a}){let[i]=C(o),l=[...new Set([i,o])].filter(m=>!Object.hasOwn(s,m)),c=[...Object.entries(s),...l.map(m=>[m,m])];return t(ye,{label:e,name:n,value:o,options:c,onChange:m=>a(m.currentTarget.value)})}function He({label:e,checked:n=!1,onChange:o}){return t(qe,{label:e,checked:n,onChange:s=>o(s.currentTarget.checked)})}function hs({label:e,children:n}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:n})]})}function Bt({label:e,options:n,value:o,onChange:s}){let a=me(o,(i=[])=>i.toSorted());return t(hs,{label:e,children:n.map(([i,l],c)=>t(He,{label:l,checked:o?.includes(i),onChange:m=>s(a(Gn(o,i,m)))},c))})}var Jo=e=>Xt(`2024-01-0${e+1}`,{weekday:"short"}),Xi=[86400,3600,60,1];function Yi(e,n){return/^\s*(\d+\.?\d*|\.\d+)?\s*$/.test(e)?Number(e)?`${(Number(e)*n).toFixed(3)}s`:"":di(e)}function rn({label:e,name:n,value:o,placeholder:s,onChange:a}){let[{amount:i,unit:l},c]=C(()=>{let h=Ne(o??"")/1e3,b=h?Xi.find(y=>h%y===0)??1:60;return{amount:h?String(h/b):"",unit:b}}),m=me(o,(h="")=>Math.round(Ne(h))||0),d=(h,b)=>{c({amount:h,unit:b});let y=Yi(h,b);y!==void 0&&a(m(y||void 0))},u=Yi(i,l)===void 0;el(u);let f=[r(`days
天`),r(`hours
小时`),r(`minutes
分钟`),r(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{inputMode:"decimal",autocomplete:"off",name:n,"aria-invalid":u,"aria-label":e,placeholder:s,value:i,onInput:h=>d(h.currentTarget.value,l)}),t("select",{name:`${n}-unit`,"aria-label":r(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:h=>d(i,Number(h.currentTarget.value)),children:Xi.map((h,b)=>t("option",{value:h,children:f[b]},h))})]}),u&&t("small",{children:r(`Enter a number, and choose its unit.
请输入数字，并选择单位。`)})]})}function Qn({of:e}){if(e instanceof xe&&e.diagnostics.length===0)return t(T,{tone:"bad",children:e.message});let n=e instanceof xe?e.diagnostics:e;return t(g,{children:[...new Map(n.map(({summary:o,detail:s,warning:a})=>[s||o,a]))].map(([o,s])=>t(T,{tone:s?"warn":"bad",children:t("span",{lang:"en",children:o})},o))})}function ve({title:e,problems:n=[],onRemove:o,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(Qn,{of:n}),o&&t("button",{type:"button",class:"link remove","aria-label":`${r(`Remove
移除`)} ${e}`,onClick:o,children:r(`Remove
移除`)})]})}p();var Bo="(form)",Rt="(redacted)",tl=(e,n)=>e==="pool"?{kind:e,name:n}:{kind:e,..._e(n)},qo=(e,n)=>e.name===n.name&&e.namespace===n.namespace,nl=({kind:e,namespace:n,name:o})=>P(`/v1/${e}s/${encodeURIComponent(o)}/definition`,{namespace:n});function Zn(e,n){let{jobs:o,receivers:s=[],pools:a=[],calendars:i=[],defaults:l=[],executor_apps:c=[]}=e;return[o,s,a,i,l,c].flat().length===1?e[`${n}s`]?.[0]:void 0}async function zo(e,n,o){let s=Zn(await I("POST",P("/v1/parse",{namespace:o}),{files:[n]}),e);if(!s)throw new xe(r(`The text must declare this object and nothing else.
文本必须声明此对象，且不能包含其他对象。`),400);return s}async function Wo(e,n,o){return(await I("POST","/v1/print",{[e]:n,json:o.name?.endsWith(".json")})).text??""}function ol({jobs:e,pools:n=[],receivers:o=[],declared:s=[]},a){return{job:e.map(({job:l,action:c})=>({...l,created:c==="create"})),pool:n,receiver:o,calendar:s.filter(({kind:l})=>l==="calendar")}[a.kind].some(l=>qo(l,a)&&l.created)}p();p();var Ho=e=>e.replace(/^\uFEFF/,"").replace(/\r?\n?$/,"");function Xn(e=""){let n={url:r(`Webhook URL
Webhook 地址`),secret:r(`Signing secret
签名密钥`),routing_key:r(`Routing key
路由密钥`),server:r(`Mail server
邮件服务器`),from:r(`Sender
发件人`),to:r(`Recipients, separated by commas
收件人（用逗号分隔）`),username:r(`User name
用户名`),password:r(`Password
密码`),command:r(`Program
程序`)};return(v.find(({name:o})=>o===e)?.destination??[]).map(({name:o,required:s,secret:a})=>({name:o,label:n[o]??o,required:s,masked:a&&o!=="url",placeholder:o==="server"?"mail.example.com:587":void 0}))}function Vo(e,n){return e==="to"?Jt(n):e==="secret"||e==="password"?Ho(n):n.trim()}p();var gs=()=>({failure:r(`A run fails
运行失败`),recovered:r(`The job recovers
作业恢复`),missed:r(`A run is missed
错过运行`),late:r(`A run is late
运行延迟`),success:r(`A run succeeds
运行成功`)}),bs=()=>({...gs(),slow:r(`A run is slow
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
其他接收方发送失败`)});function Nd({of:e,spec:n,change:o,stored:s}){let{name:a,label:i,required:l,masked:c,placeholder:m}=e,d=n[a],[u,f]=C(typeof d=="string"&&d!==Rt?d:"");if(a==="to")return t(Pn,{label:i,name:a,wide:!0,value:n.to,onChange:y=>o({to:y})});let h=s?.content.receivers?.[0]?.[a]===Rt,b=y=>{f(y),o({[a]:Vo(a,y)||(h?Rt:void 0)})};return t(g,{children:[t(W,{label:i,name:a,wide:a==="url",masked:c&&!u.startsWith("${"),placeholder:m,hint:d===Rt?r(`Leave empty to keep the stored value.
留空则保留已存储的值。`):void 0,value:u,onChange:b}),h&&!l&&!u&&t(He,{label:r(`Remove the stored value
移除已存储的值`),checked:!d,onChange:y=>o({[a]:y?void 0:Rt})})]})}function Od({spec:e,change:n,stored:o}){let s=new Set([...o?.accepts??Object.keys(bs()),...e.on??[]]),a=me(e.language,(i="en")=>i);return t(A,{title:r(`Events
事件`),children:t(ve,{title:r(`Events
事件`),children:[t("div",{class:"wide",children:t(He,{label:r(`Send only the events that jobs add
仅发送作业自行添加的事件`),checked:e.onlyAdded,onChange:i=>n({onlyAdded:i})})}),!e.onlyAdded&&t(Bt,{label:r(`Send a message when:
在以下情况发送消息：`),options:Object.entries(bs()).filter(([i])=>s.has(i)),value:e.on,onChange:i=>n({on:i})}),t(We,{label:r(`Language of the messages
消息语言`),name:"language",value:e.language??"en",options:{en:"English",zh:"中文"},onChange:i=>n({language:a(i)})})]})})}var jd=e=>t(g,{children:[t(T,{tone:"info",children:r(`If a job file defines this receiver, applying that file undoes the edit.
如果此接收方由作业文件定义，再次应用该文件会撤销本次修改。`)}),t(A,{title:r(`Destination
发送目标`),children:t(ve,{title:r(`Destination
发送目标`),children:[t(Rn,{...e}),Xn(e.spec.kind).map(n=>t(Nd,{...e,of:n},n.name))]})}),!e.spec.every&&t(Od,{...e})]}),Yn={name:"receiver",title:e=>r(`Edit receiver {name}
编辑接收方 {name}`,{name:e}),page:({namespace:e})=>P("/ui/receivers",{ns:e}),requires:({namespace:e,every:n,all_namespaces:o})=>n||o?{to:"administer"}:{to:"apply",namespace:e},blank:()=>({}),Fields:jd,toForm:e=>({...e,onlyAdded:!e.on?.length}),useResult:({on:e,onlyAdded:n})=>({finish:({onlyAdded:o,...s})=>o?{...s,on:[]}:s,incomplete:n||e?.length?"":r(`Choose at least one event, or send only the events that jobs add.
请至少选择一个事件，或选择仅发送作业自行添加的事件。`)}),hasSecrets:!0};p();p();function eo({from:e,to:n,name:o,yearly:s}){return[[e,n].filter(Boolean).map(i=>s?i?.slice(5):i).join(".."),o].filter(Boolean).join(" ")}var rl=1972;function $d(e){let[,n="",o,s]=/^(\S+?)(?: ?\.\. ?(\S+))?(?:\s+(.*))?$/s.exec(e)??[];return/^\d\d-\d\d$/.test(n)?{from:`${rl}-${n}`,to:o&&`${rl+ +(o<n)}-${o}`,name:s,yearly:!0}:{from:n,to:o,name:s}}function sl(e,n){let o=new Map(n.map(a=>[eo(a),a]));return e.split(`
`).map(a=>a.trim()).filter(Boolean).map(a=>o.get(a)??$d(a))}var ys=({nth:e})=>!!e,al=(e=[])=>e.flatMap(n=>ys(n)?[]:eo(n)).join(`
`);function il({value:e,onChange:n,...o}){let[s=[]]=C(e),[a,i]=C(al(e)),l=me(e,al),c=s.filter(ys),m=u=>{i(u);let f=s.filter(h=>!ys(h));n(l([...c,...sl(u,f)]))},d=[r(`One per line: 2030-10-03, 2030-10-01..2030-10-07, or 12-25 for every year. A name may follow.
每行一项：2030-10-03、2030-10-01..2030-10-07，或表示每年的 12-25。后面可以加上名称。`),c.length>0&&r(`Yearly rules that only the job file shows: {n}.
另有 {n} 条每年重复的规则，仅在作业文件中显示。`,{n:c.length})];return t(W,{...o,rows:4,hint:d.filter(Boolean).join(" "),value:a,onChange:m})}var cl=["mon","tue","wed","thu","fri","sat","sun"],ll=(e=["sat","sun"])=>cl.filter(n=>e.includes(n));function Ed(e){let{spec:n,change:o}=e,s=me(n.weekend,ll);return t(A,{title:r(`Working days and holidays
工作日和假日`),children:t(ve,{title:r(`Working days and holidays
工作日和假日`),children:[t(Rn,{...e}),t(W,{label:r(`Country
国家或地区`),name:"country",placeholder:"DE-BY",hint:r(`Optional. Its public holidays are days off.
可选。该国的法定假日为休息日。`),value:n.country,onChange:a=>o({country:a})}),t(Bt,{label:r(`Weekend
周末`),options:cl.map((a,i)=>[a,Jo(i)]),value:ll(n.weekend),onChange:(a=[])=>o({weekend:s(a.length>0?a:["none"])})}),t(il,{label:r(`Holidays
假日`),name:"holidays",value:n.holidays,onChange:a=>o({holidays:a})}),t(il,{label:r(`Working days that override all days off
调休工作日（优先于所有休息日）`),name:"workdays",value:n.workdays,onChange:a=>o({workdays:a})})]})})}var ml={name:"calendar",title:e=>e?r(`Edit calendar {name}
编辑日历 {name}`,{name:e}):r(`New calendar
新建日历`),page:e=>Et(_({namespace:"",...e})),requires:({namespace:e})=>({to:"apply",namespace:e}),blank:()=>({namespace:ut()}),Fields:Ed,useResult:({name:e})=>({finish:n=>n,incomplete:e?"":r(`Enter a name.
请输入名称。`)})};p();var Fd=({spec:e,change:n,stored:o})=>t(A,{title:r(`Pool
资源池`),children:t(ve,{title:r(`Pool
资源池`),children:[t(W,{label:r(`Name
名称`),name:"name",readOnly:!!o,value:e.name,onChange:s=>n({name:s})}),t(Mo,{label:r(`Limit
上限`),name:"limit",hint:r(`The number of units. A task takes one, unless it asks for more.
资源池的单位数。每个任务占用一个单位，除非它申请更多。`),value:e.limit,onChange:s=>n({limit:s})})]})}),dl={name:"pool",title:e=>e?r(`Edit pool {name}
编辑资源池 {name}`,{name:e}):r(`New pool
新建资源池`),page:({name:e})=>$t(e),requires:()=>({to:"administer"}),blank:()=>({limit:1}),Fields:Fd,useResult:({name:e,limit:n})=>({finish:o=>o,incomplete:e&&n?"":r(`Enter a name and a limit.
请输入名称和上限。`)})};p();p();p();p();var yt=({children:e})=>t(ue,{children:[t(Ci,{}),e]}),it=()=>({namespace:Un()||"*"}),An=()=>t(H,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:Un()||wo(),required:!0}),Ln=({id:e})=>t("strong",{class:"name",title:e,children:t(Oe,{id:e})}),wt=(e,n)=>({title:r(`Actions
操作`),head:t(jo,{children:r(`Actions
操作`)}),width:180,cell:o=>t("span",{class:"row-actions",children:[n?.(o),e(o).map(s=>t(F,{action:s},s.verb))]})});function Dd(){let[e,n]=C("slack"),o={slack:"Slack",dingtalk:r(`DingTalk
钉钉`),feishu:r(`Feishu
飞书`),wecom:r(`WeCom
企业微信`),email:r(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(g,{children:[t(ye,{name:"kind",label:r(`Type
类型`),options:v.filter(s=>s.inDialog).map(({name:s})=>[s,o[s]??s]),value:e,onChange:s=>n(s.currentTarget.value)}),Xn(e).map(({masked:s,...a})=>t(H,{...a,class:s?"masked":void 0,spellcheck:!1},`${e} ${a.name}`))]})}async function Id(e,n=K(e,"namespace").trim()){let[o,s]=[K(e,"name").trim().normalize(),K(e,"kind")],a=Object.fromEntries(Xn(s).map(c=>[c.name,Vo(c.name,K(e,c.name))])),i={namespace:n.normalize()||"default",name:o},l={jobs:[],receivers:[{...a,...i,kind:s}],edits:[{...i,kind:"receiver",revision:""}]};await I("PUT","/v1/jobs",l)}var Uo=e=>({verb:r(`Add a receiver
添加接收方`),icon:"plus",body:t(g,{children:[t("p",{children:r(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(H,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(An,{}),t(Dd,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:n=>Id(n,e)}]});p();function vt(e,n){let o={},s={...e.parked};for(let a of Object.keys(n)){let i=e[a]??s[a];[o[a],s[a]]=n[a]?[i,void 0]:[void 0,i]}return{...o,parked:s}}function ul(e){let n=o=>({...o,parked:void 0});return{...n(e),params:e.params?.map(n),schedules:e.schedules?.map(n),tasks:e.tasks?.map(n)}}function Ko(e,n=[]){let o=n.length+1;for(;n.some(({name:s})=>s===`${e}${o}`);)o++;return`${e}${o}`}function pl({tasks:e=[],notify:n=[]},o=""){let s=JSON.stringify([e,n]);return s.includes(`tasks.${o}.output`)||s.includes(`tasks.${o}.body`)}var ws=({parked:e},n)=>n??e?.timezone??"UTC";function fl(e,n){let o=({timezone:s,parked:a})=>s||n?s:a?.timezone;return{...e,schedules:e.schedules?.map(s=>({...s,timezone:o(s)}))}}function vs(e,n,o){let s=e.tasks?.[n]?.name,a=l=>l===s?o:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on&&[...new Set(l.depends_on.flatMap(c=>a(c)??e.tasks?.[n]?.depends_on??[]))],shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:o===void 0?Qe(i,n):st(i,n,{name:o}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>o!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}var Md={exec:{process:!0},shell:{process:!0,script:!0},podman:{process:!0,image:!0},http:{request:!0},"xxl-job":{handler:!0}},qt=e=>Md[e||"exec"]??{};function hl(e,n,o){let{process:s,script:a,image:i,request:l,handler:c}=qt(n),m=vt(e,{command:s,args:s&&!a,env:s,user:s,shell:a,script_references:a,http:l,handler:c,container:i,...(e.shards??e.parked?.shards)?.per_executor&&{shards:c&&!(e.handler??e.parked?.handler)?.routing}});return s&&m.command===void 0&&(m.user??=o),l&&(m.http??={url:""}),c&&(m.handler??={app:"",name:""}),i&&(m.container??={image:""}),{...m,driver:n}}var to=({handler:e,shards:n})=>n?.per_executor?"broadcast":e?.routing||"round_robin";function gl(e,n){let o=n==="broadcast",s={...e.handler,routing:o?void 0:n};if(!o&&!e.shards?.per_executor)return{handler:s};let a=vt(e,{shards:o});return{...a,handler:s,shards:o?{...a.shards,per_executor:!0}:void 0}}function bl({name:e,driver:n,command:o,http:s,container:a,handler:i}){return i?!e||!i.app||!i.name:!e||!(qt(n).process&&!a?o:s?.url??a?.image??!0)}function yl(e,n){let o=new Set(n?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>qt(a).script&&i?.includes(`
`)&&!o.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}function ks({operator:e="=",value:n="",values:o=[]}){if(e!=="="&&e!=="in")return;let s=e==="in"?o:[n];return s.every(a=>Jt(a)[0]===a)?s:void 0}function xs(e){let n=Jt(e);return n.length===1?{operator:void 0,value:n[0],values:void 0}:{operator:"in",value:void 0,values:n}}var wl=({overlap_by:e=[],schedules:n=[]},o="")=>e.includes(o)||n.some(({params:s={}})=>Object.hasOwn(s,o));function Go({add:e=[],mute:n=[]},o,s){return e.includes(s)||o.includes(s)&&!n.includes(s)&&!n.includes("all")}function vl(e=[],n,o,s,a){let i=e.find(m=>m.name===n)??{name:n},l={...i,add:Gn(i.add,s,!1),mute:Gn(i.mute,s,!1)};return Go(l,o,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(m=>m===i?l:m):[...e,l]).filter(({add:m,mute:d,after_failures:u})=>!!m?.length||!!d?.length||!!u)}function kl({spec:e,change:n,problemsOf:o}){let s=S(P("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a=gs(),i=me(e.receivers,(c=[])=>s.data?.items.map(({spec:{name:m,on:d=[]}})=>{let u=c.find(f=>f.name===m)??{};return Object.keys(a).map(f=>Go(u,d,f))})),l=({items:c})=>{let m=c.filter(d=>!d.spec.every);return m.length===0?t(z,{children:r(`This namespace has no receivers.
此命名空间没有接收方。`)}):m.map(({spec:{name:d,kind:u,on:f=[]},accepts:h})=>{let b=Object.entries(a).filter(([x])=>h?.includes(x)??!0),y=e.receivers?.findIndex(x=>x.name===d)??-1;return t(ve,{title:d,problems:o(`receiver ${y}`),children:t(hs,{label:r(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:d,kind:u}),children:b.map(([x,k])=>t(He,{label:k,checked:Go(e.receivers?.[y]??{},f,x),onChange:N=>n({receivers:i(vl(e.receivers,d,f,x,N))})},x))})},d)})};return t(A,{title:r(`Alerts
告警`),actions:t(F,{action:Uo(e.namespace)}),children:t(Q,{of:s,children:l})})}p();function Ts(e,n){return typeof e=="string"?n(e):Array.isArray(e)?e.map(o=>Ts(o,n)):bt(e)?Object.fromEntries(Object.entries(e).map(([o,s])=>[o,Ts(s,n)])):e}function xl(e,n,o){let s=(a,i)=>{let l=n[Number(i)];if(!l)return a;let c=o.findIndex(({source:m})=>m===l.source);return`\${expr.${c>=0?c:o.push(l)-1}}`};return Ts({...e,exprs:void 0},a=>a.replace(/(?<!\$)\$\{expr\.(\d+)\}/g,s))}function Tl(e,n,o){let s=[],a=m=>({...m,tasks:m.tasks?.map(d=>xl(d,d.exprs??[],s))}),{merged:i,overlaps:l}=Io(a(e),a(n),a(o)),c=i.tasks?.map(m=>{let d=[];return{...xl(m,s,d),exprs:d.length>0?d:void 0}});return{merged:{...i,tasks:c},overlaps:l}}p();function Jd(e=""){if(/^\w+$/.test(e))return r(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function Bd({param:e,fixed:n,change:o}){let s={string:r(`Text
文本`),number:r(`Number
数字`),bool:r(`True or false
布尔值`)},a=me(e.type,(c="string")=>c),i=me({required:e.required,default:e.default},c=>[!!c.required,c.default??""]),l=c=>{let m=vt(e,{default:!c});o({...m,...i({required:c,default:c?void 0:m.default??""})})};return t(g,{children:[t(W,{label:r(`Parameter name
参数名称`),name:"param",value:e.name,readOnly:n,hint:n?r(`A schedule or overlap_by uses it, so it can only be renamed as HCL.
计划或 overlap_by 使用了此参数，只能在 HCL 中重命名。`):Jd(e.name),onChange:c=>o({name:c})}),t(We,{label:r(`Type
类型`),name:"type",value:e.type??"string",options:s,onChange:c=>o({type:a(c)})}),!e.required&&t(W,{label:r(`Default value
默认值`),name:"default",value:e.default,onChange:c=>o({default:c})}),t(W,{label:r(`Description
描述`),name:"param-description",wide:!0,value:e.description,onChange:c=>o({description:c})}),t(He,{label:r(`Required
必填`),checked:e.required,onChange:l}),t(He,{label:r(`Sensitive: seal and mask its value
敏感：加密并遮盖其值`),checked:e.sensitive,onChange:c=>o({sensitive:c||void 0})})]})}function Cl({spec:e,change:n,problemsOf:o}){let{params:s=[]}=e,a=()=>n({params:[...s,{name:Ko("param",s),default:""}]});return t(A,{title:r(`Parameters
参数`),actions:t("button",{onClick:a,children:r(`Add a parameter
添加参数`)}),children:[s.length===0&&t(z,{children:r(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),s.map((i,l)=>{let c=wl(e,i.name)&&s.filter(({name:m})=>m===i.name).length===1;return t(ve,{title:`${r(`Parameter
参数`)} ${l+1}`,problems:o(`param ${l}`),onRemove:c?void 0:()=>n({params:Qe(s,l)},!0),children:t(Bd,{param:i,fixed:c,change:m=>n({params:st(s,l,m)})})},l)})]})}p();var sn="label.",_l=({id:e,of:n})=>t("datalist",{id:e,children:[...new Set(n)].sort().map(o=>t("option",{value:o},o))});function qd({rule:e,change:n}){let o=bo(),s=S("/v1/nodes?per_page=1000").data?.items??[],a=ks(e),[i,l]=C(a?.join(", ")??""),{attribute:c=""}=e,m=c.startsWith(sn)?c.slice(sn.length):void 0,[d,u]=C(m??""),f=me({operator:e.operator,value:e.value,values:e.values},ks);if(!a||m===void 0&&c!=="name")return t("p",{class:"wide",children:[t("code",{children:`${c} ${e.operator??"="} ${JSON.stringify(e.values??e.value??"")}`})," ",t("span",{class:"muted",children:r(`This rule can only be edited as HCL.
此规则只能以 HCL 编辑。`)})]});let h=y=>{l(y),n(f(xs(y)))},b=y=>{u(y.trim()),n({attribute:sn+y.trim()})};return t(g,{children:[t(We,{label:r(`Choose nodes by
节点选择方式`),name:"node-attribute",value:m===void 0?"name":sn,options:{name:r(`Name
名称`),[sn]:r(`Label
标签`)},onChange:y=>n({attribute:y===sn?sn+d:y})}),m!==void 0&&t(W,{label:r(`Label key
标签的键`),name:"node-label",list:`${o}-keys`,value:m,error:m?void 0:r(`Required
必填`),onChange:b}),t(W,{label:m===void 0?r(`Node names
节点名称`):r(`Label values
标签的值`),name:"node-values",list:`${o}-values`,value:i,hint:r(`One or more, separated by commas.
可填写多个，用逗号分隔。`),error:a.length>0?void 0:r(`Required
必填`),onChange:h}),t(_l,{id:`${o}-keys`,of:s.flatMap(({labels:y})=>Object.keys(y??{}))}),t(_l,{id:`${o}-values`,of:s.flatMap(({name:y,labels:x})=>m===void 0?y:x?.[m]??[])})]})}function Sl({spec:{constraints:e=[],workspace:n},change:o,problemsOf:s}){let a=()=>o({constraints:[...e,{attribute:"name",...xs("")}]});return t(A,{title:r(`Nodes and workspace
节点与工作区`),actions:t("button",{onClick:a,children:r(`Add a node rule
添加节点规则`)}),children:[t("p",{class:"item muted",children:t("span",{class:"wide",children:e.length>0?r(`Each task runs on a node that meets all these rules.
每个任务都在满足以下全部规则的节点上运行。`):r(`Add a rule to choose nodes by name or label.
添加规则即可按名称或标签选择节点。`)})}),e.map((i,l)=>t(ve,{title:`${r(`Node rule
节点规则`)} ${l+1}`,problems:s(`constraint ${l}`),onRemove:()=>o({constraints:Qe(e,l)}),children:t(qd,{rule:i,change:c=>o({constraints:st(e,l,c)})},e.length)},l)),t(ve,{title:r(`Workspace
工作区`),children:t("div",{class:"field wide",children:[t(He,{label:r(`Share a workspace between the tasks
任务之间共享工作区`),checked:n,onChange:i=>o({workspace:i||void 0})}),t("small",{children:r(`Each run gets an empty working directory on one node. Its tasks must run as the same user.
每次运行会在一个节点上获得一个空的工作目录，各任务必须以同一用户运行。`)})]})})]})}p();p();var Qo=["MON","TUE","WED","THU","FRI","SAT","SUN"],zd=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function Cs({cron:e="",every:n,at:o}){let[s,a="0",i="9",l="*",c="*"]=zd.exec(e)??[],m={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:c==="*"?Qo.slice(0,5):c.split(","),day:l==="*"?"1":l};return n||o?{...m,repeat:n?"interval":"at"}:!s||l!=="*"&&c!=="*"?{...m,repeat:"cron"}:{...m,repeat:c!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function _s(e,{time:n,days:o,day:s}){let[a=0,i=0]=n.split(":").map(Number),l=e==="monthly"?s:"*",c=e==="weekly"?Qo.filter(m=>o.includes(m)).join():"*";return n&&l&&c?`${i} ${a} ${l} * ${c}`:""}var Wd=["UTC",...Intl.supportedValuesOf("timeZone")],Ss=()=>({cron:"0 9 * * *",parked:{timezone:Intl.DateTimeFormat().resolvedOptions().timeZone}});function Ps({timezone:e,namespace:n=""},o){let{data:s,error:a}=S(o?null:P("/v1/defaults",{per_page:1e3}));if(o)return{zone:e??o.default_timezone,unknown:""};let i=s?.items.find(l=>l.namespace===(n||"default"));return{zone:e??i?.timezone,unknown:s?"":a?.message??r(`Loading…
加载中…`)}}var Pl=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function Hd({spec:e,schedule:n,zone:o}){let{cron:s}=n,a={expr:s,tz:o,n:3,lang:ae.value,job:e.name,namespace:e.namespace},{data:i}=S(s?P("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[i&&t("strong",{children:`${i.words} (${i.timezone})`}),Pl(n)&&r(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!Pl(n)&&i?.times.map(({time:l})=>t("span",{class:"ticking",children:_i(Date.parse(l),gn(i.timezone))},l))]})}function Vd({schedule:e,zone:n,change:o}){let[{repeat:s,...a},i]=C(()=>Cs(e)),l=me(e.cron,d=>{let u=Cs({cron:d});return u.repeat==="cron"?d:_s(u.repeat,u)}),c=(d,u=s)=>{i({...a,...d,repeat:u});let[f,h]=[u==="interval",u==="at"],b=vt(e,{every:f,from:f,at:h,day_match:!f&&!h}),y=s==="cron"?e.cron:e.parked?.cron,k=f||h?void 0:u==="cron"?y??e.cron??"":l(_s(u,{...a,...d}));o({...b,cron:k,every:f?b.every??"1h":void 0,parked:{...b.parked,cron:y}})},m={daily:r(`Every day
每天`),weekly:r(`Every week
每周`),monthly:r(`Every month
每月`),interval:r(`At an interval
按固定间隔`),cron:r(`Cron expression
Cron 表达式`),...(e.at??e.parked?.at)&&{at:r(`At fixed times
在指定时间`)}};return t(g,{children:[t(We,{label:r(`Repeat
重复`),name:"repeat",value:s,options:m,onChange:d=>c({},d)}),s==="monthly"&&t(W,{label:r(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:d=>c({day:d})}),["daily","weekly","monthly"].includes(s)&&t(W,{label:r(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:d=>c({time:d})}),s==="interval"&&t(rn,{label:r(`Interval
间隔`),name:"every",value:e.every,onChange:d=>o({every:d})}),s==="cron"&&t(W,{label:r(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:d=>o({cron:d})}),t(W,{label:r(`Time zone
时区`),name:"timezone",list:"zones",placeholder:n,value:e.timezone,onChange:d=>o({timezone:d||void 0})}),s==="weekly"&&t(Bt,{label:r(`Days of the week
星期`),options:Qo.map((d,u)=>[d,Jo(u)]),value:a.days,onChange:(d=[])=>c({days:d})})]})}function Rl({spec:e,change:n,problemsOf:o,inherited:s}){let{schedules:a=[]}=e,i=t("button",{onClick:()=>n({schedules:[...a,Ss()]}),children:r(`Add a schedule
添加计划`)});return t(A,{title:r(`Schedule
计划`),actions:i,children:[a.length===0&&t(z,{children:r(`The job has no schedule.
此作业没有计划。`)}),a.map((l,c)=>t(ve,{title:`${r(`Schedule
计划`)} ${c+1}`,problems:o(`schedule ${c}`),onRemove:()=>n({schedules:Qe(a,c)},!0),children:[t(Vd,{schedule:l,zone:ws(l,s),change:m=>n({schedules:st(a,c,m)})}),l.params&&t("div",{class:"wide",children:[r(`Parameters
参数`)," ",t(ft,{of:l.params})]}),l.cron&&t(Hd,{spec:e,schedule:l,zone:l.timezone??ws(l,s)})]},c)),t("datalist",{id:"zones",children:Wd.map(l=>t("option",{value:l},l))})]})}p();p();p();p();var Rs=200,Ud=2e3;function pe(e,n,o,s="page"){let a=P(e,{...n,page_token:w(s)}),[i,l]=C({list:a,row:0}),c=Math.max(i.list===a?i.row:0,Pe("row")),m=Math.min((Math.floor((c+Rs/2)/Rs)+1)*Rs,Ud),d=P(e,{...n,page_token:w(s),per_page:m}),u=S(d,o),f=X(a);f.current=a;let h=xt((b,y)=>{let x=f.current;l(k=>k.list===x&&y<=k.row?k:{list:x,row:y})},[]);return{...u,address:d,rows:u.data?.items??(u.error&&[]),outdated:is(u.of)!==is(d),onRange:h,pageParam:s}}function Kd({list:{data:e}}){if(!e)return null;let n=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:n?r(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):r(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),w("page")&&t("a",{href:$({page:null,row:null}),children:r(`Newest
最新`)}),n&&t("a",{href:$({page:n,row:null}),children:r(`Older
更早`)})]})}function Al({data:e,error:n},o){return!n&&(e?.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):o)}function Fe({list:e,empty:n,...o}){let s=e.data?.next_page_token;return t(g,{children:[t(le,{of:e}),t(we,{of:e.data}),t(J,{...o,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:Al(e,n)}),(s??w(e.pageParam))&&t("div",{class:"card-foot",children:[w(e.pageParam)&&t("a",{href:$({[e.pageParam]:null}),children:r(`First page
第一页`)}),s&&t("a",{href:$({[e.pageParam]:s}),children:r(`Next page
下一页`)})]})]})}function Nn({list:e,empty:n,...o}){return t(g,{children:[t(le,{of:e}),t(we,{of:e.data}),t(J,{...o,main:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:Al(e,n)}),t(Kd,{list:e})]})}function Zo({namespace:e,name:n}){let o=_({namespace:e,name:n});return t("a",{class:"name",href:P("/ui/executors",{ns:e,app:n}),title:o,children:t(Oe,{id:o})})}var Gd=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The app's executors can no longer register. An app cannot be deleted while a job or a run calls it.
该应用的执行器将无法再注册。仍被作业或运行调用的应用不能删除。`)}),targets:[{name:G(_(e)),requires:{to:"administer"},perform:()=>I("DELETE",P(`/v1/executor-apps/${encodeURIComponent(e.name)}`,{namespace:e.namespace}))}]});function Qd({app:e}){return e.token_missing?t(L,{state:"missing",children:r(`token missing
缺少令牌`)}):e.executors>0?t(L,{state:"ok"}):t(L,{state:"degraded",children:r(`no executor
没有执行器`)})}var Zd=()=>[{title:r(`App
应用`),cell:e=>t(Zo,{...e})},{title:r(`State
状态`),width:150,cell:e=>t(Qd,{app:e})},{title:r(`Executors
执行器`),width:100,cell:e=>O(e.executors)},{title:r(`Running
运行中`),width:90,show:"minor",cell:e=>O(e.running)},{title:r(`Networks
网段`),show:"minor",cell:e=>t(M,{text:e.networks.join(", ")})},{title:r(`Token secret
令牌所在的机密`),show:"minor",cell:e=>t(M,{text:e.token_secret})},{...wt(e=>[Gd(e)]),width:90}],Xd=()=>[{title:r(`Address
地址`),cell:({address:e})=>t(M,{text:e})},{title:r(`Running
运行中`),width:90,cell:({running:e})=>O(e)},{title:r(`App
应用`),cell:({namespace:e,app:n})=>t(Zo,{namespace:e,name:n})},{title:r(`Registered
注册时间`),width:Ce,cell:e=>t(R,{at:e.registered_at})}];function Yd(){return t(z,{children:[t("p",{children:r(`There are no executor apps. To connect an application:
没有执行器应用。接入应用的步骤：`)}),t("p",{children:r(`1. Set xxl_job_listen on the servers, and store the app's access token as a secret.
1. 在服务器上设置 xxl_job_listen，并将应用的访问令牌保存为机密。`)}),t("p",{children:r(`2. As an admin, apply a job file with an executor_app block.
2. 以管理员身份应用包含 executor_app 块的作业文件。`)}),t("p",{children:r(`3. Set the application's XXL-JOB admin address and token, and restart it.
3. 修改应用的 XXL-JOB 调度中心地址和令牌，然后重启应用。`)})]})}function eu(){let e={on:["audit"],every:3e3},n=pe("/v1/executor-apps",it(),e),o=pe("/v1/executors",{...it(),app:w("app")},e,"executors"),s=w("app")&&!n.data?.next_page_token&&n.rows?.filter(({name:a})=>a===w("app"));return t(D,{title:r(`Executors
执行器`),children:[t("p",{class:"description",children:r(`Executors are instances of your applications. They run the handlers of xxl-job tasks.
执行器是应用的实例，负责运行 xxl-job 任务的处理器（JobHandler）。`)}),t(yt,{children:t(Ee,{name:"app",label:r(`App
应用`)})}),n.data?.items.length===0&&!w("page")?t(Yd,{}):t(g,{children:[t(Fe,{label:r(`Executor apps
执行器应用`),list:s?{...n,rows:s}:n,columns:Zd(),keyOf:_,empty:r(`No app matches the filter.
没有符合条件的应用。`)}),t(A,{title:r(`Registered executors
已注册的执行器`),children:t(Fe,{label:r(`Registered executors
已注册的执行器`),list:o,columns:Xd(),keyOf:({namespace:a,app:i,address:l})=>`${a}/${i} ${l}`,empty:r(`No executor is registered. If a server refused one, its log has the reason.
没有已注册的执行器。如果注册被拒绝，服务器的日志中有原因。`)})})]})]})}var As=()=>({round_robin:r(`Round robin
轮询`),failover:r(`Failover
故障转移`),least_busy:r(`Least busy
最空闲`),consistent_hash:r(`Consistent hash
一致性哈希`),broadcast:r(`Broadcast
分片广播`)});function Ll({job:{namespace:e,spec:n}}){let o=n?.tasks.flatMap(s=>s.handler?{...s.handler,task:s.name,routing:to(s)}:[]);return o?.length?t(J,{label:r(`Handler
处理器`),rows:o,columns:[{title:r(`Task
任务`),show:"minor",cell:({task:s})=>t(M,{text:s})},{title:r(`Handler
处理器`),cell:({name:s})=>t(M,{text:s})},{title:r(`App
应用`),cell:({app:s})=>t(Zo,{namespace:e,name:s})},{title:r(`Parameters
参数`),cell:({params:s})=>s?t("code",{title:s,children:s}):t(Te,{})},{title:r(`Routing
路由策略`),width:150,cell:({routing:s})=>As()[s]??s}],keyOf:({task:s})=>s,empty:""}):null}p();p();p();var Ls=/^([\s("[{]|[!-]?\w+[\s.(]|(params|tasks|secrets)\[")/,tu=e=>/^[-\w/\P{ASCII}]+(\.[-\w/\P{ASCII}]+)*$/u.test(e)&&new TextEncoder().encode(e).length<=256;function nu(e,n){let o=["{"];for(let s=n;s<e.length;s++){let a=e.charAt(s);if(o.at(-1)!=='"'){if((a==="{"||a==='"')&&o.push(a),a==="}"&&o.pop(),o.length===0)return s}else a==='"'?o.pop():a==="\\"?s++:a==="{"&&e[s-1]==="$"&&e[s-2]!=="$"&&o.push(a)}return-1}function Ns(e,n,o=[]){let s="";for(let a=e;;){let i=a.search(/(?<!\$)\$\{/);if(i<0)return s+a;if(s+=a.slice(0,i),a=a.slice(i+2),n&&!Ls.test(a)){s+="$${";continue}let l=nu(a,0);if(l<0)return;s+=`\${${ou(a.slice(0,l).trim(),o)}}`,a=a.slice(l+1)}}function ou(e,n){let o=n.findIndex(s=>s.source===e);return o>=0?`expr.${o}`:tu(e)?e:`expr.${n.push({source:e})-1}`}function ru(e,n,o=[]){return e.split(/((?<!\$)\$\$\{|(?<!\$)\$\{[^}]*\})/).reduceRight((s,a,i)=>{if(i%2===0)return a+s;if(a==="$${")return(n&&!Ls.test(s)?"${":a)+s;let l=o[Number(/^\$\{expr\.(\d+)\}$/.exec(a)?.[1])]?.source??a.slice(2,-1);return`\${${n&&!Ls.test(l)?" ":""}${l}}${s}`},"")}function Nl(e,n){let{command:o,args:s,env:a,http:i,container:l,handler:c}=e,m=d=>d&&n(d,!1);return{...e,command:o&&n(o,!!qt(e.driver).script),args:s?.map(d=>n(d,!1)),env:a&&Object.fromEntries(Object.entries(a).map(([d,u])=>[d,n(u,!1)])),http:i&&{...i,url:m(i.url),body:m(i.body)},container:l&&{...l,image:m(l.image)},handler:c&&{...c,params:m(c.params)}}}var Os=e=>({...e,tasks:e.tasks?.map(n=>Nl(n,(o,s)=>ru(o,s,n.exprs)))});function Ol(e){let n=e.tasks?.map(o=>{let s=[...o.exprs??[]],a=Nl(o,(i,l)=>Ns(i,l,s)??i);return s.length>0?{...a,exprs:s}:a});return{...e,tasks:n}}function kt({script:e=!1,error:n,...o}){let s=Ns(o.value??"",e)===void 0;return t(W,{...o,error:s?r("Close the reference with }, or write $${ for the characters themselves.\n请用 } 结束引用；如需这些字符本身，请写 $${。"):n})}var jl=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function su([e,n],o){let s=/^\$\{secrets\.([^}]+)\}$/.exec(n)?.[1];return{name:e,value:s??n,secret:s!==void 0,key:o}}function $l({task:e,change:n}){let[o,s]=C(()=>Object.entries(e.env??{}).map(su)),a=me(e.env,(c={})=>c),i=c=>{s(c);let m=c.filter(({name:u,value:f,secret:h})=>u&&(!h||jl.test(f))),d=Object.fromEntries(m.map(({name:u,value:f,secret:h})=>[u,h?`\${secrets.${f}}`:f]));n({env:a(d)})},l=()=>s([...o,{name:"",value:"",secret:!1,key:(o.at(-1)?.key??0)+1}]);return t(g,{children:[o.map(({name:c,value:m,secret:d,key:u},f)=>{let h=k=>i(st(o,f,k)),b=d?W:kt,y=c?o.slice(0,f).some(k=>k.name===c):m!=="",x=d&&c!==""&&!jl.test(m);return t("div",{class:"wide row",children:[t(W,{label:r(`Variable
变量`),name:"env",value:c,error:y?r(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:k=>h({name:k})}),t(b,{label:d?r(`Name of the secret
机密名称`):r(`Value
值`),name:"env-value",value:m,error:x?r(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:k=>h({value:k})}),t(He,{label:r(`From a secret
取自机密`),checked:d,onChange:k=>h({secret:k})}),t("button",{class:"link",onClick:()=>i(Qe(o,f)),children:r(`Remove
移除`)})]},u)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:l,children:r(`Add an environment variable
添加环境变量`)})})]})}var Fl=()=>tt.value?.as?.[0],js=e=>({name:e,driver:"shell",user:Fl()}),Xo=({driver:e})=>qt(e).process;function au({task:{args:e=[]},change:n}){return t(g,{children:[e.map((o,s)=>t("div",{class:"wide row",children:[t(kt,{label:r(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:o,onChange:a=>n({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>n({args:Qe(e,s)},!0),children:r(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>n({args:[...e,""]}),children:r(`Add an argument
添加命令行参数`)})})]})}function iu({task:e,change:n}){let{handler:o,shards:s}=e,a=m=>n({handler:{...o,...m}}),i=As(),l=me(o?.routing,m=>to({handler:{routing:m}})),c=m=>{let d=gl(e,m);n(m==="broadcast"?d:{...d,handler:{...d.handler,routing:l(m)}})};return s&&!s.per_executor&&delete i.broadcast,t(g,{children:[t(W,{label:r(`App
应用`),name:"app",value:o?.app,onChange:m=>a({app:m})}),t(W,{label:r(`Handler
处理器`),name:"handler",value:o?.name,onChange:m=>a({name:m})}),t(We,{label:r(`Routing
路由策略`),name:"routing",value:to(e),options:i,onChange:c}),t(kt,{label:r(`Parameters
参数`),name:"params",rows:2,value:o?.params,onChange:m=>a({params:m})})]})}var Dl=["bash -euo pipefail","#! line"],El=(e="")=>Dl.includes(e)?"":e;function lu({task:e,change:n}){let[o,s]=C(El(e.shell)),a=me(e.shell,El),i=l=>{s(l),n({shell:a(l||void 0)})};return t(g,{children:[t(W,{label:r(`Shell
解释器`),name:"shell",placeholder:Dl[0],value:o,onChange:i}),t(kt,{script:!0,label:r(`Script
脚本`),name:"command",rows:3,value:e.command,onChange:l=>n({command:l})})]})}function cu({task:e,change:n}){let{http:o,container:s}=e;if(o){let a=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(i=>[i,i]));return t(g,{children:[t(We,{label:r(`Method
请求方法`),name:"method",value:o.method??"",options:{"":r(`Default
默认`),...a},onChange:i=>n({http:{...o,method:i||void 0}})}),t(kt,{label:"URL",name:"url",wide:!0,value:o.url,onChange:i=>n({http:{...o,url:i}})}),t(kt,{label:r(`Request body
请求体`),name:"body",rows:2,value:o.body,onChange:i=>n({http:{...o,body:i}})}),t(W,{label:r(`Expected response
预期响应`),name:"expected-body",wide:!0,hint:r(`Optional. A regular expression that must match a part of the response's body.
可选。响应正文中必须有内容匹配此正则表达式。`),value:o.expected_body,onChange:i=>n({http:{...o,expected_body:i||void 0}})})]})}return e.handler?t(iu,{task:e,change:n}):qt(e.driver).script?t(lu,{task:e,change:n}):Xo(e)?t(g,{children:[s&&t(kt,{label:r(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:a=>n({container:{...s,image:a}})}),t(kt,{name:"command",value:e.command,onChange:a=>n({command:a}),label:r(`Program
程序`),wide:!0}),t(au,{task:e,change:n})]}):t("p",{class:"wide muted",children:r(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function mu({task:e,change:n}){let{retry:o}=e,s=a=>{let i=vt(e,{retry:a!==void 0});n(a===void 0?i:{...i,retry:{...i.retry,attempts:a}})};return t(g,{children:[t(rn,{label:r(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>n({timeout:a})}),t(Mo,{label:r(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",value:o?.attempts,onChange:s}),(o?.attempts??0)>1&&t(rn,{label:r(`Wait before the first retry
首次重试前等待`),name:"backoff",value:o?.backoff,onChange:a=>n({retry:{...o,backoff:a}})})]})}function du({spec:e,change:n,at:o}){let[s,a]=C(e.tasks?.[o]?.name??""),i=u=>u!==""&&!e.tasks?.some((f,h)=>h!==o&&f.name===u),l=u=>{a(u),i(u)&&n(vs(e,o,u))},[c]=C(pl(e,s)),m=s===e.tasks?.[o]?.name?void 0:r(`Each task needs its own name.
任务名称不能为空或重复。`),d=c?r(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):m;return t(W,{label:r(`Task name
任务名称`),name:"task",value:s,readOnly:c,hint:d,error:m,onChange:l})}var uu=["${params.NAME}","${run.id}","${shard.index}","${tasks.NAME.output}",'${secret("NAME")}'],pu=()=>t("p",{class:"references muted",children:[r(`Commands, arguments, URLs and values can contain references, as in HCL:
命令、参数、URL 和值中可以使用引用，写法与 HCL 相同：`)," ",t("code",{children:uu.join(" ")}),t("br",{}),r("Write $${ for a literal ${. In a script, shell variables such as $HOME need no escape, even with braces.\n如需字面的 ${，请写 $${。在脚本中，$HOME 等 shell 变量即使带花括号也无需转义。")]});function Il({spec:e,change:n,problemsOf:o}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:c=""})=>c);n({tasks:[...s,{...js(Ko("task",s)),depends_on:l}]})},i={shell:r(`Shell script
Shell 脚本`),exec:r(`Program
程序`),http:r(`HTTP request
HTTP 请求`),podman:r(`Container
容器`),"xxl-job":r(`XXL-JOB handler
XXL-JOB 处理器`)};return t(A,{title:r(`Tasks
任务`),actions:t("button",{onClick:a,children:r(`Add a task
添加任务`)}),children:[t(pu,{}),s.map((l,c)=>{let m=(f,h)=>n({tasks:st(s,c,f)},h),d=s.length>1?()=>n(vs(e,c),!0):void 0,u=l.driver||"exec";return t(ve,{title:`${r(`Task
任务`)} ${c+1}`,problems:o(`task ${c}`),onRemove:d,children:[t(du,{spec:e,change:n,at:c}),t(We,{label:r(`Type
类型`),name:"driver",value:u,options:u in i?i:{},onChange:f=>m(hl(l,f,Fl()))}),Xo(l)&&t(W,{label:r(`Run as user
运行用户`),name:"user",value:l.user,onChange:f=>m({user:f})}),t(cu,{task:l,change:m},u),u==="approval"&&t(g,{children:[t(Pn,{label:r(`Approvers
审批人`),name:"approvers",wide:!0,placeholder:"group:release-managers, oidc:ada@example.com",hint:r(`Separated by commas. Leave empty to let every operator decide.
用逗号分隔。留空则任何操作员都可以决定。`),value:l.approvers,onChange:f=>m({approvers:f})}),t(He,{label:r(`Whoever requested the run cannot approve it.
请求此运行的人不能批准它。`),checked:l.exclude_starter,onChange:f=>m({exclude_starter:f||void 0})})]}),Xo(l)&&t($l,{task:l,change:m}),s.length>1&&t(Bt,{label:r(`Starts after
在这些任务之后启动`),options:Qe(s,c).map(({name:f=""})=>[f,f]),value:l.depends_on,onChange:f=>m({depends_on:f})}),(Xo(l)||(l.http??l.handler))&&t(mu,{task:l,change:m})]},c)})]})}var fu=50,hu=({tasks:e=[]})=>e.length<=fu&&e.every(({shards:n})=>n?.range?.every(Number.isSafeInteger)??!0);function gu(e){let{spec:n,change:o,problemsOf:s}=e,a={"":r(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:r(`Skip the new run
跳过新的运行`),queue:r(`Start the new run afterwards
等它结束后再运行`),replace:r(`Stop the earlier run
停止上次运行`),allow:r(`Run both
同时运行`)};return t(A,{title:r(`Job
作业`),children:t(ve,{title:r(`Job
作业`),problems:s("job"),children:[t(Rn,{...e}),t(W,{value:n.description,label:r(`Description
描述`),name:"description",wide:!0,onChange:i=>o({description:i})}),t(We,{label:r(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:n.overlap??"",options:a,onChange:i=>o({overlap:i||void 0})}),t(rn,{label:r(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:n.timeout,onChange:i=>o({timeout:i})}),t(Pn,{label:r(`Shared with namespaces
共享给命名空间`),name:"shared_with",hint:r(`Their jobs may follow this job or wait for it.
这些命名空间的作业可以跟随或等待此作业。`),value:n.shared_with,onChange:i=>o({shared_with:i})})]})})}var Ml=({after:e=[],schedules:n=[]})=>e.length>(n.length>0?0:1);function bu({spec:e,change:n,inherited:o}){if(!e.after?.length)return null;let s={"":Ml(e)?r(`Choose one
请选择`):r(`Default: after every success
默认：每次成功之后`),same_day:r(`Once for each day on which all have succeeded
同一天全部成功后运行一次`),all:r(`When each has succeeded since the last run
自上次运行以来全部成功后`),any:r(`After every success
每次成功之后`)},a=i=>n({...vt(e,{after_timezone:i==="same_day"}),after_when:i||void 0});return t(A,{title:`${r(`Runs after
上游作业`)} ${e.after.join(", ")}`,children:t(ve,{title:r(`Runs after
上游作业`),problems:[],children:[t(We,{label:r(`Start a run
启动条件`),name:"after_when",value:e.after_when??"",options:s,onChange:a}),t(W,{label:r(`Time zone
时区`),name:"job-timezone",list:"zones",placeholder:o??(e.schedules?.length?void 0:r(`Inherited from the upstream run
继承自上游运行`)),value:e.timezone,onChange:i=>n({timezone:i||void 0})})]})})}function yu(e){let n=Ps(e.spec,e.stored).zone;return t(g,{children:[t(gu,{...e}),t(bu,{...e,inherited:n}),t(Rl,{...e,inherited:n}),t(Il,{...e}),t(Sl,{...e}),t(Cl,{...e}),t(kl,{...e})]})}function wu(e){return Ml(e)&&!e.after_when?r(`Choose which successes of the upstream jobs start a run.
请选择上游作业的哪些成功会启动运行。`):!e.name||(e.tasks?.some(bl)??!0)?r(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""}var Jl={name:"job",title:e=>e?r(`Edit {job}
编辑 {job}`,{job:e}):r(`New job
新建作业`),page:e=>Me(_({namespace:"",...e})),requires:({namespace:e})=>({to:"apply",namespace:e}),blank:()=>({namespace:ut(),schedules:[Ss()],tasks:[js("main")]}),Fields:yu,toForm:Os,useResult(e,n){let{zone:o,unknown:s}=Ps(e,n);return{finish:(a,i)=>Ol(ul(fl(yl(a,i&&Os(i)),o))),incomplete:wu(e)||s}},fits:hu,merge:Tl};p();var $s=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function Bl({job:e,form:n}){let o=e?te(e,"/versions"):null,{data:s,of:a}=S(o,{on:["job"],job:e}),i=a===o&&s?.items||[],{file:l="",commit:c}=i.find(m=>m.commit)??i[0]??{};return c?t(T,{tone:"warn",children:r(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:l,commit:$s(c)})}):!n||!l||l===Bo?null:t(T,{tone:"info",children:r(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:l})})}p();p();function zt({label:e,text:n,onChange:o,diagnostics:s,reveal:a}){let i=X(null),[l,c]=C(),m=X({label:e,text:n,onChange:o});m.current={label:e,text:n,onChange:o},de(()=>{let u;return import("./codeview-AANRCBYJ.js").then(({CodeView:f})=>{let{label:h,text:b,onChange:y}=m.current,x=y&&(k=>m.current.onChange?.(k));i.current&&c(u=new f(i.current,h,b,x))},()=>c("failed")),()=>u?.destroy()},[]);let d=l==="failed"?void 0:l;return fe(()=>d?.setText(n),[d,n]),de(()=>d?.mark(s??[]),[d,s]),de(()=>a&&d?.reveal(a),[d,a]),t(g,{children:[!l&&t(Ae,{}),l==="failed"&&t(T,{tone:"bad",children:r(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}p();p();function ql(e){let[n,o]=e,s=n===255&&o===254?"utf-16le":n===254&&o===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function zl(e){let n=new Map,o=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?n.set(i,l):s.trim()&&(o||=a+1)}),{values:Object.fromEntries(n),bad:o}}V(["leader","主节点"]);var vu=400,ku=1e3;async function xu({name:e,text:n,variables:o,shadow:s,edits:a},i){let{values:l,bad:c}=zl(o);if(c)throw new xe(r(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:c}),400);return I("POST",P("/v1/plan",{namespace:i,with_body:!0}),{files:[{name:e,text:n}],variables:l,shadow:s,edits:a})}function Yo({name:e,text:n,variables:o,shadow:s,edits:a},i){let[l,c]=C({answered:""}),[m,d]=C(0),u=X({busy:!1,missed:!1,took:0});de(()=>{let h=0,b=()=>{h=0,d(y=>y+1)};return oi(()=>({on:["job","pool","audit","leader"]}),()=>h||=setTimeout(b,Math.max(ku,ci(u.current.took))))},[]),de(()=>{if(!l.error||!bn(l.error))return;let h=setTimeout(()=>d(b=>b+1),yn);return()=>clearTimeout(h)},[l]);let f=JSON.stringify([{name:e,text:n,variables:o,shadow:s,edits:a},i]);return de(()=>{let h=u.current,y=setTimeout(()=>{if(h.missed=h.busy)return;h.busy=!0;let x=performance.now();xu(...JSON.parse(f)).then(k=>c({answered:f,plan:k}),k=>c({answered:f,error:oe(k)})).finally(()=>{h.busy=!1,h.took=performance.now()-x,h.missed&&d(k=>k+1)})},vu);return()=>clearTimeout(y)},[f,m]),{...l,request:f}}p();function Wl(e,n){let o=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,n))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${o.get(i)??0}`,o.set(i,(o.get(i)??0)+1))}return s}p();function Hl({deleted:e,onReapply:n,onBusy:o}){let[s,a]=C(""),i=l=>{if(Pt.value>0){Ve(r(`Correct the marked fields.
请更正标出的字段。`));return}let c=l.currentTarget.closest(".plan");o(!0),n().then(()=>c?.focus(),m=>a(oe(m).message)).finally(()=>o(!1))};return t(T,{tone:"warn",children:[t("p",{role:"alert",children:e?r(`This was deleted after you opened it. Your changes are kept here, but have not been saved.
在你打开之后，它已被删除。你的更改仍保留在这里，但尚未保存。`):r(`A newer version was saved after you opened this one. Your changes are kept here, but have not been saved.
在你打开之后，已有更新的版本被保存。你的更改仍保留在这里，但尚未保存。`)}),s&&t("p",{role:"alert",children:r(`Your changes could not be applied: {error}
无法应用你的更改：{error}`,{error:s})}),t("p",{class:"conflict",children:t("button",{class:"primary",onClick:i,children:e?r(`Create it again with my changes
按我的更改重新创建`):r(`Apply my changes to the new version
将我的更改应用到新版本`)})})]})}var Vl=({overlaps:e=[],secrets:n=[]})=>t(g,{children:[e.length>0&&t(T,{tone:"warn",children:r(`The newer version has also changed these attributes, and saving replaces its values with yours: {attributes}.
新版本也更改了以下属性，保存后将以你的值为准：{attributes}。`,{attributes:e.join(", ")})}),n.length>0&&t(T,{tone:"warn",children:r(`The newer version may have other secrets, and saving replaces these with yours: {attributes}.
新版本可能已更换机密，保存后以下属性将以你的值为准：{attributes}。`,{attributes:n.join(", ")})})]});p();var Tu={name:"new.hcl",text:""};function Es(e,n){if(!n)return{base:{file:Tu,revision:""},text:"",form:e.blank()};let{file:o,revision:s,content:a}=n;return{base:{file:o,revision:s},text:o.text??"",parsed:Zn(a,e.name)}}var er=(e,n)=>e.toForm?.(n)??n,Cu=100;function Fs(e,n){let[o,s]=C({});return de(()=>{if(e===void 0)return;let a=!1,i=()=>{n(e).then(c=>a||s({data:c,of:e}),c=>{a||(s(m=>({...m,of:e,error:oe(c)})),bn(oe(c))&&(l=setTimeout(i,yn)))})},l=setTimeout(i,Cu);return()=>{a=!0,clearTimeout(l)}},[e,n]),o}function Ul(e,n){let o=i=>new Map(bt(i)||Array.isArray(i)?Object.entries(i):[]),s=o(e),a=([i,l])=>l===Rt?s.get(i)!==Rt:Ul(s.get(i),l).length>0;return[...o(n)].filter(a).map(([i])=>i)}async function Kl(e,n,{changed:o,newest:s,asText:a}){let i=b=>zo(e.name,b,s.namespace),l=Es(e,s),[c,m]=await Promise.all([i(n.base.file),i(s.file)]),d=o??await i({...n.base.file,text:n.text}),u=Ul(d,c);if(at(c,m))return{draft:{...n,base:l.base},secrets:u};let{merged:f,overlaps:h}=(e.merge??Io)(c,d,m);return a?{draft:{base:l.base,text:await Wo(e.name,f,s.file)},overlaps:h,secrets:u}:{draft:{...l,form:er(e,f)},overlaps:h,secrets:u}}p();var tr=new Map;addEventListener("beforeunload",e=>{tr.size>0&&!Xa.leaving&&e.preventDefault()});var Ds=e=>[Mt.peek(),e].join(),nr=e=>tr.get(Ds(e))??Ka("sessionStorage",e);function or(e,n,o=!1){!o&&Ga("sessionStorage",e,n)||n===void 0?tr.delete(Ds(e)):tr.set(Ds(e),n)}p();p();p();p();function On(e){return e===void 0?"":typeof e=="string"&&/^\S(.*\S)?\n?$/s.test(e)?e:JSON.stringify(e)}function _u(e,n){let[o,s]=[e.split(`
`),n.split(`
`)],a=Math.min(o.length,s.length),[i,l]=[0,0];for(;i<a-1&&o[i]===s[i];)i++;for(;i+l<a-1&&o.at(-1-l)===s.at(-1-l);)l++;let c=m=>[i>0?["…"]:[],m.slice(i,m.length-l),m.slice(m.length-l).join("")?["…"]:[]].flat().join(`
`);return{old:c(o),now:c(s)}}function Is({path:e,old:n,new:o}){let[,s]=/^(.*\b(?:holidays|workdays)) [\d-]+\+*$/.exec(e)??[];if(s){let a=i=>i?eo(i):"";return{kind:"items",path:s,old:a(n),now:a(o)}}if(n===void 0||o===void 0)return{kind:o===void 0?"unset":"set",path:e,old:On(n),now:On(o)};if(n===o)return{kind:"secret",path:e,old:"",now:""};if(Array.isArray(n)&&Array.isArray(o)&&!e.endsWith("args")){let a=(c,m)=>{let d=new Set(m.map(On));return c.map(On).filter(u=>!d.has(u))},[i,l]=[a(n,o),a(o,n)];if(i.length+l.length>0)return{kind:"items",path:e,old:i.join(", "),now:l.join(", ")}}return{kind:"changed",path:e,..._u(On(n),On(o))}}var Ms=500;function Su({change:e}){let{kind:n,old:o,now:s}=Is(e),a={old:"{old}",new:"{new}"},i={set:r(`is set to {new}
设置为 {new}`,a),unset:r(`is no longer set; it was {old}
不再设置，原为 {old}`,a),changed:r(`changes from {old} to {new}
从 {old} 改为 {new}`,a),secret:r(`has a new secret value
更换了机密值`),items:o?s?r(`gains {new} and loses {old}
新增 {new}，移除 {old}`,a):r(`loses {old}
移除 {old}`,a):r(`gains {new}
新增 {new}`,a)},l={"{old}":t("del",{class:"removed",children:o}),"{new}":t("ins",{class:"added",children:s})};return t(g,{children:i[n].split(/(\{old\}|\{new\})/).map((c,m)=>m%2?l[c]:c)})}function an({changes:e}){return t("ul",{class:"changes","aria-label":r(`Changes
变更`),children:[e.slice(0,Ms).map(n=>t("li",{children:[t("code",{children:Is(n).path})," ",t(Su,{change:n})]},n.path)),e.length>Ms&&t("li",{children:r(`and {n} more
另有 {n} 项`,{n:e.length-Ms})})]})}var At=100,jn=({jobs:e,pools:n=[],receivers:o=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...n,...o,...s].some(({changed:a})=>a),rr=({created:e,changed:n})=>e?"create":n?"update":"none",sr=({of:e})=>e.length>At?t(z,{children:r(`and {n} more
另有 {n} 项`,{n:e.length-At})}):null;function Gl({of:e=[]}){return t(g,{children:e.slice(0,At).map(n=>t(T,{tone:"warn",children:n},n))})}function ar({error:e,onReveal:n}){return e.diagnostics.length===0?t(T,{tone:"bad",children:e.message}):t(g,{children:[e.diagnostics.slice(0,At).map((o,s)=>t(T,{tone:o.warning?"warn":"bad",children:[o.line>0&&t("button",{class:"link place",onClick:()=>n(o),children:[o.file,":",o.line,":",o.column]})," ",t("strong",{lang:"en",children:o.summary}),t("p",{lang:"en",children:o.detail})]},s)),t(sr,{of:e.diagnostics})]})}function Pu({change:e}){let n=o=>t(R,{at:o,zone:e.timezone});return t(re,{rows:[[r(`Last run
上次运行`),n(e.last_run)],[r(`Next run before the change
变更前的下次运行`),n(e.old_next)],[r(`Next run after the change
变更后的下次运行`),n(e.new_next)],[r(`Will be recorded as missed
将记为错过`),e.missed&&n(e.missed)]]})}function Ru({job:e,zone:n}){return t("section",{class:"planned",children:[t("h3",{children:[t(L,{state:e.action})," ",t(Oe,{id:_(e.job)}),e.paused&&t(L,{state:"paused"}),e.shadow&&t(L,{state:"shadow"})]}),!!e.changes?.length&&t(an,{changes:e.changes}),e.time_change&&t(Pu,{change:e.time_change}),!!e.next?.length&&t("small",{children:r(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":r(`Due next
即将触发`),children:e.next.map(o=>t("li",{children:t(R,{at:o,zone:n})},o))})]})}function Js({kind:e,namespace:n,name:o,among:s=[]}){let a=s.find(i=>i.kind===e&&i.namespace===n&&i.name===o);return a?t(an,{changes:a.changes}):null}function Ql({of:e=[],changes:n}){return t(g,{children:e.slice(0,At).map(o=>t("section",{class:"planned",children:[t("h3",{children:[t(L,{state:rr(o)})," ",r(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:_(o),kind:o.kind})]}),t(Js,{...o,kind:"receiver",among:n})]},_(o)))})}function Zl({of:e=[],changes:n}){return t(g,{children:e.slice(0,At).map(({kind:o,namespace:s,name:a="",...i})=>t("section",{class:"planned",children:[t("h3",{children:[t(L,{state:rr(i)})," ",o==="calendar"?r(`Calendar {name}
日历 {name}`,{name:_({namespace:s,name:a})}):o==="executor_app"?r(`Executor app {name}
执行器应用 {name}`,{name:_({namespace:s,name:a})}):r(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:s})]}),o==="calendar"&&t(Js,{kind:o,namespace:s,name:a,among:n})]},`${o} ${s}/${a}`))})}function Xl({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:r(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:r(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,At).map(({file:n,line:o,level:s,message:a},i)=>t("p",{children:[t(L,{state:s})," ",t("span",{class:"mono",children:o?`${n}:${o}`:n})," ",t("span",{lang:"en",children:a})]},i)),t(sr,{of:e})]})}function ir({plan:e}){let n=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,o=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(g,{children:[t(Gl,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:[t("h3",{children:[t(L,{state:rr(s)})," ",r(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]}),t(Js,{kind:"pool",name:s.name,among:e.changes})]},s.name)),t(Ql,{of:e.receivers,changes:e.changes}),t(Zl,{of:e.declared,changes:e.changes}),o.slice(0,At).map(s=>t(Ru,{job:s,zone:n(s)},_(s.job))),t(sr,{of:o}),!jn(e)&&t(z,{children:r(`Nothing would change.
没有任何变更。`)})]})}function Yl({answer:e}){return t("div",{class:"saved",role:"status",children:[t(T,{tone:"info",children:r(`Saved.
已保存。`)}),t(Gl,{of:e.warnings}),t(Ql,{of:e.receivers}),t(Zl,{of:e.declared}),e.items.slice(0,At).map(n=>t("section",{class:"planned",children:t("h3",{children:[t(L,{state:rr(n)})," ",t(xn,{id:_(n.job)}),n.shadow&&t(L,{state:"shadow"}),t("span",{class:"muted",children:r(`Version {version}
版本 {version}`,{version:String(n.version)})})]})},_(n.job))),t(sr,{of:e.items})]})}function Au({kind:e,edited:n,revision:o,planned:{plan:s}}){let a=s?.apply&&Zn(s.apply,e.name);return n&&a&&qo(a,n)?{...n,revision:o}:a&&{kind:e.name,namespace:a.namespace,name:a.name??"",revision:""}}function ec(e){let{edited:n,planned:o,blocked:s,conflict:a,overwritten:i,onReveal:l,saving:c,setSaving:m,onSaved:d}=e,{plan:u,error:f,current:h}=o,[b,y]=C(),x=Au(e),k=()=>{!u||!x||(y(void 0),m(!0),I("PUT","/v1/jobs",{...u.apply,edits:[x]}).then(()=>d(x),Z=>y(oe(Z))).finally(()=>{m(!1),ko()}))},N=JSON.stringify([u?.apply?.jobs,u?.apply?.receivers,u?.apply?.pools,u?.apply?.calendars]),[B,q]=C(""),ce=h&&u&&!jn(u)&&b&&bn(b)&&N===B;de(()=>{ce&&x&&d(x)});let ke=n&&e.revision!==""&&x&&!qo(x,n),Ie=u&&x?.revision===""&&!ol(u,x),dt=s||(ke?r(`The name cannot be changed here. To make a copy, paste this text on the Apply page.
不能在此更改名称。如需复制，请将此文本粘贴到“应用”页面。`):"")||(Ie?r(`This name is already in use. Choose another name.
此名称已被使用，请换一个名称。`):"")||(u&&!x?r(`The text must declare this object and nothing else.
文本必须声明此对象，且不能包含其他对象。`):""),Xe=Se(e.requires),Ut=t(Co,{class:"primary save",off:!h||!u||!jn(u)||dt!==""||!!a||c,denied:Xe,onClick:()=>{q(N),k()},children:r(`Save
保存`)}),Kt=dt?t(z,{children:dt}):f?l?t(ar,{error:f,onReveal:l}):t(Qn,{of:f}):u&&t(ir,{plan:u});return t(A,{title:r(`Planned changes
保存后的效果`),actions:[e.actions,Ut],children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!h&&!a,children:[hn.value&&t(T,{tone:"warn",children:hn.value}),Xe&&t(T,{tone:"info",children:Xe}),b&&(b.status!==409||!(a||Ie))&&t(T,{tone:"bad",children:b.message}),t(Vl,{...i}),a||Kt]})})}function Lu({kind:e,edited:n,asText:o,draft:s,newest:a}){let{file:i}=s.base,l=n?.namespace??ut(),c=xt(Ie=>zo(e.name,{name:i.name,text:Ie},l),[e,i.name,l]),m=!o&&!s.form&&!s.parsed,d=Fs(m?s.text:void 0,c),u=m&&d.of===s.text?d:{},f=s.parsed??(u.error?void 0:u.data),h=s.form??(f&&er(e,f)),{finish:b,incomplete:y}=e.useResult(h??e.blank(),a.data),x=s.form&&b(s.form,f),k=f&&at(x,b(er(e,f),f))?void 0:x,N=xt(Ie=>Wo(e.name,JSON.parse(Ie),{name:i.name}),[e,i.name]),B=k&&JSON.stringify(k),q=Fs(B,N),ce=B?{data:q.data??s.text,error:q.error}:{data:s.text},ke=!B||q.of===B&&!q.error;return{namespace:l,form:h,parsed:f,parseError:u.error,changed:k,text:ce,upToDate:ke,incomplete:k?y:""}}function Nu(e){let{kind:n,edited:o,asText:s,draft:a,setDraft:i,keep:l,newest:c}=e,{namespace:m,form:d,parsed:u,parseError:f,changed:h,text:b,upToDate:y,incomplete:x}=Lu(e),[k,N]=C(0),[B,q]=C({}),[ce,ke]=C(),[Ie,dt]=C(!1),Xe=h!==void 0||a.text!==a.base.file.text;fe(()=>l(Xe));let Ut=h?Bo:a.base.file.name??"",Kt=o&&c.data&&[{...o,revision:c.data.revision}],{plan:Z,error:Ye,request:et,answered:ts}=Yo({name:Ut,text:b.data??"",variables:"",edits:Kt},m),mn=y&&ts===et,zn=mn&&!x?Ye?.diagnostics??[]:[],jt=($e,ct={})=>{i($e),q(ct),N(Pd=>Pd+1)},dn=c.error?.status===404,go=(dn?"":c.data?.revision??a.base.revision)!==a.base.revision,ns=async()=>{if(!c.data){jt({...a,base:{...a.base,revision:""}});return}let{draft:$e,...ct}=await Kl(n,a,{changed:h,newest:c.data,asText:s});jt($e,ct)},se=($e,ct)=>{if(ct&&Pt.value>0){Ve(r(`Correct the marked fields.
请更正标出的字段。`));return}i({...a,parsed:u,form:{...d,...$e}}),ct&&N(k+1)},un=Xe&&t("button",{onClick:()=>jt(),children:r(`Discard changes
放弃修改`)}),Ha=t(ec,{kind:n,edited:o,revision:a.base.revision,requires:n.requires(d??{...n.blank(),namespace:m}),planned:{plan:Z,error:b.error??Ye,request:et,current:mn},blocked:Pt.value>0?r(`Correct the marked fields.
请更正标出的字段。`):x,conflict:go&&t(Hl,{deleted:dn,onReapply:ns,onBusy:dt}),overwritten:B,actions:un,onReveal:s?$e=>ke({...$e}):void 0,saving:Ie,setSaving:dt,onSaved:$e=>{i(),l(!1),Ve(r(`Saved.
已保存。`)),U(n.page($e))}});if(s)return t("div",{class:"columns workbench",children:[t(A,{title:r(`Job file
作业文件`),children:t("div",{class:"editing",inert:Ie,children:t(Q,{of:y?b:{error:b.error},children:$e=>t(zt,{label:r(`Job file
作业文件`),text:$e,onChange:ct=>i({base:a.base,text:ct}),diagnostics:zn,reveal:ce})})})}),Ha]});let Sd=$e=>zn.filter(({line:ct})=>ct>0&&Wl(b.data??"",ct)===$e);return t("div",{class:"columns uneven edit-form",children:[t("div",{class:"stack",inert:Ie,children:f?t(g,{children:[t(T,{tone:"info",children:r(`The form cannot show your text. The text is kept: correct it as HCL.
表单无法显示你的文本。文本仍然保留，请以 HCL 编辑并更正。`)}),t(Qn,{of:f})]}):t(Q,{of:{data:d},children:$e=>n.fits?.($e)??!0?t(n.Fields,{spec:$e,change:se,problemsOf:Sd,stored:c.data}):t(T,{tone:"info",children:r(`This is too large for the form. Edit it as HCL.
内容太多，无法使用表单。请以 HCL 编辑。`)})})},`${a.base.revision} ${k}`),t("div",{class:"stack review",children:[Ha,!n.hasSecrets&&t(A,{title:r(`Job file
作业文件`),children:t("pre",{tabIndex:0,role:"group","aria-label":r(`Job file
作业文件`),children:b.data})})]})]})}function tc(e){let{kind:n,edited:o}=e,s=o?nl(o):null,a=o?.kind==="job"?_({namespace:"",...o}):void 0,i=S(s,{on:a?["job"]:["audit","pool"],job:a}),[l]=C(i.data),c=i.data===l?{error:i.error}:i,m=`edit ${s??n.name}`,[d,u]=C(()=>nr(m)),f=d??(!o||c.data?Es(n,c.data):void 0);return!f||o&&!c.data&&!c.error?t(Q,{of:c,children:()=>null}):t(Nu,{...e,draft:f,setDraft:u,keep:b=>or(m,b?d:void 0,n.hasSecrets),newest:c})}function Ou(e){Pt.value!==0&&(e.preventDefault(),Ve(r(`Correct the marked fields.
请更正标出的字段。`)))}function lr({kind:e}){let n=w(e.name),o=w("view")==="hcl",s=t("a",{class:"button",href:$({view:o?"":"hcl"}),onClick:Ou,children:o?r(`Use the form
使用表单`):r(`Edit as HCL
以 HCL 编辑`)});return t(D,{title:e.title(G(n)),actions:s,fill:o,children:[e.name==="job"&&t(Bl,{job:n,form:!o}),Mt.value?t(tc,{kind:e,edited:n?tl(e.name,n):void 0,asText:o},[Mt.value,e.name,n].join()):t(Ae,{})]})}function ju(){let e=n=>w(n)!==""||w("new")===n;return w("receiver")?t(lr,{kind:Yn}):e("pool")?t(lr,{kind:dl}):e("calendar")?t(lr,{kind:ml}):t(lr,{kind:Jl})}p();V(["off","已关闭"]);var oc=(e,n,o=!1)=>P(`/v1/secrets/${encodeURIComponent(n)}`,{namespace:e,force:o}),nc=e=>({verb:e?r(`Replace
替换`):r(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(g,{children:[!e&&t(g,{children:[t(H,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0,hint:r(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(An,{})]}),t("label",{class:"field",children:[r(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1}),t("small",{children:r(`The value may have several lines. One line break at its end is removed.
值可以有多行，末尾的一个换行符会被去掉。`)})]})]}),targets:[{name:e?G(_(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:n=>I("PUT",oc(e?.namespace??K(n,"namespace").trim(),e?.name??K(n,"name").trim()),{value:Ho(K(n,"value"))})}]}),$u=e=>({verb:r(`Delete
删除`),dangerous:!0,body:t(qe,{name:"force",label:r(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:G(_(e)),requires:{to:"change secrets",namespace:e.namespace},perform:n=>I("DELETE",oc(e.namespace,e.name,n.has("force")))}]});function Eu(){let e=pe("/v1/secrets",{...it(),name:w("name")},{on:["audit"]}),n=location.protocol==="https:",o=S(n?null:"/v1/secure").data,s=n||o?.dev,a=Se({to:"change secrets"});return t(D,{title:r(`Secrets
机密`),actions:s&&t(F,{action:nc()}),children:[t("p",{class:"description",children:[r(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),o&&!s&&!a&&t(T,{tone:"info",children:[r(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(yt,{children:t(Ee,{name:"name",label:r(`Name
名称`)})}),t(Fe,{label:r(`Secrets
机密`),list:e,columns:[{title:r(`Name
名称`),cell:i=>t(Ln,{id:_(i)})},{title:r(`Last set
上次设置`),width:Ce,cell:i=>t(R,{at:i.set_at})},{title:r(`By
操作者`),cell:i=>t(M,{text:je(i.set_by)})},wt(i=>[...s?[nc(i)]:[],$u(i)])],keyOf:_,empty:w("name")?r(`This secret does not exist. It may have been deleted.
此机密不存在，可能已被删除。`):r(`There are no secrets.
没有机密。`)})]})}p();p();V(["isolated","隔离"]);var rc="abcdefghijklmnopqrstuvwxyz234567",Fu=52;async function Du(e){let n=Array.from(crypto.getRandomValues(new Uint8Array(Fu)),i=>rc[i%rc.length]).join(""),o=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(n))),s={name:Qt(e,"name"),role:K(e,"role"),isolated:e.has("isolated"),namespaces:Ct(e,"namespaces"),as:Ct(e,"as"),jobs:Ct(e,"jobs").map(_e),groups:Ct(e,"groups"),expires_in:wn(e,"expires","90d"),digest:btoa(String.fromCharCode(...o))},a=await I("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${n}`}}function Iu(){let[e,n]=C("viewer"),[o,s]=C(!1);return t(g,{children:[t(H,{name:"name",label:r(`Name
名称`),required:!0,autofocus:!0}),t(ye,{name:"role",label:r(`Role
角色`),options:["viewer","runner","operator","admin"].map(a=>[a,j(a)]),onChange:a=>n(a.currentTarget.value)}),e==="runner"&&t(H,{name:"jobs",label:r(`Jobs
作业`),placeholder:"web/restart",required:!0,hint:r(`Separated by commas.
用逗号分隔。`)}),e!=="admin"&&e!=="runner"&&t(qe,{name:"isolated",label:r(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:o,onChange:()=>s(!o)}),(e==="operator"||e==="viewer"&&o)&&t(H,{name:"namespaces",label:r(`Namespaces
命名空间`),required:!0,hint:`${r(`Separated by commas.
用逗号分隔。`)} ${r(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(H,{name:"as",label:r(`Jobs run as
作业运行用户`),hint:r(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(H,{name:"groups",label:r(`Groups
分组`),hint:r(`Separated by commas. An approval can name a group as its approver.
用逗号分隔。审批可以指定用户组作为审批人。`)}),t(H,{name:"expires",label:r(`Expires after
有效期`),placeholder:"90d",hint:`${r(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${r(`Leave empty for a token that never expires.
留空则令牌永不过期。`)}`})]})}var sc=e=>({verb:r(`Create a token
创建令牌`),icon:"plus",body:t(Iu,{}),targets:[{name:"",requires:{to:"administer"},perform:n=>Du(n).then(e)}]});V(["expired","已过期"],["worker","工作节点"]);var Mu=({name:e,role:n})=>({verb:r(`Revoke
吊销`),dangerous:!0,body:t(g,{children:[t("p",{children:n==="worker"?r(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):r(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),tt.value?.kind==="token"&&tt.value.name===e&&t(T,{tone:"warn",children:r(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>I("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),Ju=e=>e.revoked_at?"revoked":e.expires_at&&E(e.expires_at)<=be()?"expired":"valid",Bu=({role:e,isolated:n,job:o,jobs:s,groups:a,namespaces:i,as:l})=>[j(e),n&&r(`isolated
隔离`),o&&G(_(o)),s?.map(c=>G(_(c))).join(", "),a?.map(c=>`group:${c}`).join(", "),i?.join(", "),l&&r(`as {users}
运行用户 {users}`,{users:l.join(", ")})].filter(Boolean).join(" · "),qu=()=>[{title:r(`Name
名称`),share:16,cell:({name:e})=>t(Ln,{id:e})},{title:r(`State
状态`),width:110,cell:e=>t(L,{state:Ju(e)})},{title:r(`Rights
权限`),cell:e=>t(M,{text:Bu(e)})},{title:r(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(R,{at:e.revoked_at??e.expires_at})},{title:r(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(R,{at:e.last_used_at})},{title:r(`Created by
创建者`),width:180,show:"wide",cell:e=>t(M,{text:je(e.created_by)})},{...wt(e=>e.revoked_at?[]:[Mu(e)]),width:100}];function zu({token:{name:e,token:n=""},onHide:o}){let s=()=>{navigator.clipboard.writeText(n).then(()=>Ve(r(`Copied.
已复制。`)),()=>Ve(r(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(T,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:r(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:n}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:r(`Copy
复制`)}),t("button",{onClick:o,children:r(`Close
关闭`)})]})]})})}function Wu(){let e=pe("/v1/tokens",{name:w("name")},{on:["audit"]}),n=S("/v1/secure").data,[o,s]=C(),a=isSecureContext&&n?.pin;return t(D,{title:r(`Tokens
令牌`),actions:a&&!o&&t(F,{action:sc(s)}),children:[n&&!n.secured&&t(T,{tone:"warn",children:[r(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),n&&!a&&t(T,{tone:"info",children:r(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),o&&t(zu,{token:o,onHide:()=>s(void 0)}),w("name")&&t(ue,{children:t(Ee,{name:"name",label:r(`Name
名称`)})}),t(Fe,{label:r(`Tokens
令牌`),list:e,columns:qu(),keyOf:({id:i})=>i,empty:w("name")?r(`This token no longer exists.
此令牌已不存在。`):r(`There are no tokens.
没有令牌。`)})]})}function Hu(){return tt.value?Se({to:"administer"})?t(D,{title:r(`Tokens
令牌`),children:t(T,{tone:"info",children:r(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(Wu,{}):t(Ae,{})}p();p();function Wt({of:e,requires:n,label:o=r(`Edit
编辑`),plain:s}){return Se(n)?null:t("a",{class:"button",href:P("/ui/edit",e),children:[!s&&t(ie,{name:e.new?"plus":"edit"}),o]})}var cr=({spec:{namespace:e="default",name:n}})=>_({namespace:e,name:n});function Vu(e){let{namespace:n,name:o}=e.spec,s=(l="")=>P(`/v1/receivers/${encodeURIComponent(o)}${l}`,{namespace:n}),a=G(cr(e)),i=async()=>{let{delivered:l,error:c=""}=await I("POST",s("/test"));if(!l)throw new xe(r(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[{verb:r(`Test
测试`),body:t("p",{children:r(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:n},perform:i}]},{verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:Yn.requires(e.spec),perform:()=>I("DELETE",s())}]}]}var Uu=e=>t(Wt,{of:{receiver:cr(e)},requires:Yn.requires(e.spec),plain:!0}),Ku=({failures:e,withheld:n,messages:o})=>e?"failing":n?"withheld":o>0?"ok":"unused",Gu=()=>[{title:r(`Name
名称`),share:16,cell:e=>t(Ln,{id:cr(e)})},{title:r(`State
状态`),width:110,cell:e=>t(L,{state:Ku(e)})},{title:r(`Destination or error
目标地址或错误`),cell:({spec:e,to:n,failures:o,last_error:s,withheld:a})=>t(M,{text:o?s:a??`${e.kind} · ${n}`})},{title:r(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>O(e)},{title:r(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(R,{at:e.sent_at})},{title:r(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>O(e)},{...wt(Vu,Uu),width:210}],Qu=()=>[{title:r(`Time
时间`),width:180,show:"minor",cell:e=>t(R,{at:e.occurred_at})},{title:r(`Subject
对象`),share:16,cell:e=>e.job?t(ot,{id:_(e)}):t(M,{text:e.subject})},{title:r(`State
状态`),width:110,cell:e=>t(L,{state:e.status})},{title:r(`Event
事件`),width:100,show:"minor",cell:e=>t(M,{text:j(e.event)})},{title:r(`Receiver
接收方`),share:14,cell:e=>t(M,{text:e.receiver??e.to})},{title:r(`Last error
最近的错误`),cell:e=>t(M,{text:e.last_error})},{title:r(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(R,{at:e.status==="pending"?e.next_at:null})}];function Zu(){let e={on:["notification","audit"]},n=pe("/v1/receivers",{...it(),name:w("name")},e),o=pe("/v1/notifications",it(),e,"notifications");return t(D,{title:r(`Receivers
接收方`),actions:t(F,{primary:!0,action:Uo()}),children:[t("p",{class:"description",children:r(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(yt,{children:t(Ee,{name:"name",label:r(`Name
名称`)})}),t(Fe,{label:r(`Receivers
接收方`),list:n,columns:Gu(),keyOf:cr,empty:w("name")?r(`This receiver does not exist. It may have been deleted.
此接收方不存在，可能已被删除。`):r(`There are no receivers.
没有接收方。`)}),t(A,{title:r(`Undelivered notifications
未送达的通知`),children:t(Fe,{label:r(`Undelivered notifications
未送达的通知`),list:o,columns:Qu(),keyOf:({seq:s})=>String(s),empty:r(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}p();V(["expired","已过期"]);function Xu(){let e={job:r(`Job
作业`),labels:r(`Labels
标签`),...!Se({to:"administer"})&&{node:r(`Node
节点`)}},[n,o]=C("job");return t(g,{children:[t(ye,{name:"kind",label:r(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>o(s.currentTarget.value)}),t(H,{name:n,label:e[n]??"",required:!0,autofocus:!0,placeholder:n==="labels"?"team=data, tier=batch":void 0},n),n!=="node"&&t(An,{})]})}var Yu=e=>({namespace:K(e,"namespace").trim(),job:K(e,"job").trim(),labels:Ct(e,"labels"),node:K(e,"node").trim()}),ep=()=>({verb:r(`Create a silence
创建静音`),icon:"plus",...Ji("",{to:"operate"},Yu,t(Xu,{}))}),tp=()=>[{title:r(`Subject
对象`),cell:e=>t("strong",{children:t(M,{text:Mi(e)})})},{title:r(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(L,{state:e?"expired":"silenced"})},{title:r(`Ends
结束时间`),width:180,cell:e=>t(R,{at:e.ends_at})},{title:r(`Reason
原因`),cell:({reason:e})=>t(M,{text:e})},{title:r(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(M,{text:e})},{title:r(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>O(e)},{...wt(e=>e.ended?[]:[Bi(e)]),width:150}];function np(){let e=w("ended")!=="",n=pe("/v1/silences",{...it(),ended:e,id:w("id")},{on:["audit","notification"],every:1e4});return t(D,{title:r(`Silences
静音`),actions:t(F,{action:ep()}),children:[t("p",{class:"description",children:r(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(yt,{children:[t(qe,{label:r(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>U(Zt({ended:e?null:1}))}),t(Ee,{name:"id",label:"ID"})]}),t(Fe,{label:r(`Silences
静音`),list:n,columns:tp(),keyOf:({id:o})=>o,empty:w("id")?r(`This silence has ended.
此静音已结束。`):r(`There are no silences.
没有静音。`)})]})}p();p();p();async function mr(e){if(e.size>16777216)throw new xe(r(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let n=ql(new Uint8Array(await e.arrayBuffer()));if(n===void 0)throw new xe(r(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return n}V(["off","已关闭"]);var rp={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},sp=e=>e==="crontab"||e==="systemd",ac="*";async function ap(e,n){let o=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(o.map(f=>[f,K(e,f).trim()])),l=K(e,"text"),c=l.trim()?[...n,{name:s,text:l}]:n,m=a===ac?{anywhere:!0}:{node:a},{parts:d,notes:u}=await I("POST","/v1/import",{format:s,files:c,...m,...i});if(d.length>1)throw new xe(r(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:u}}function ip(){let[e,n]=C(""),o=S(P("/v1/nodes",{q:e.trim()})).data,s=(o?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=C(!1);return o?.next_page_token&&!a&&i(!0),t(g,{children:[a&&t(H,{label:r(`Filter by name
按名称筛选`),type:"search",value:e,onInput:l=>n(l.currentTarget.value)}),t(ye,{name:"node",label:r(`Node
节点`),options:[...s,[ac,r(`Any node
任意节点`)]]},s.join())]})}function lp({format:e}){return t(g,{children:[sp(e)&&t(ip,{}),t(H,{label:r(`Time zone
时区`),name:"timezone",placeholder:"UTC"}),t(H,{label:r(`Default user
用户（条目未指定时）`),name:"user"}),t(H,{label:r(`Mail server
邮件服务器`),name:"smtp",placeholder:"localhost:25"}),e==="crontab"&&t(g,{children:[t(ye,{name:"kind",label:r(`Crontab type
crontab 类型`),options:[["",r(`Detect automatically
按内容判断`)],["user",r(`User crontab
用户 crontab`)],["system",r(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(ye,{name:"cron",label:r(`Cron implementation
cron 程序`),options:[["",r(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function ic({onImported:e,onClose:n}){let[o,s]=C("crontab"),[a,i]=C([]),[l,c]=C(!1),[m,d]=C({}),u=X(null),f=x=>d({error:oe(x).message}),h=x=>{d({}),Promise.all(Array.from(x??[],async k=>({name:k.name,text:await mr(k)}))).then(k=>i(N=>[...N.filter(({name:B})=>!k.some(q=>q.name===B)),...k]),f)},b=x=>{x.dataTransfer?.types.includes("Files")&&(x.preventDefault(),x.type==="drop"&&h(x.dataTransfer.files))},y=x=>{x.preventDefault(),d({busy:!0}),ap(new FormData(x.currentTarget),a).then(e).then(n,f)};return t(xo,{wide:!0,title:r(`Import from another scheduler
从其他调度器导入`),onClose:n,children:t("form",{class:"import",onSubmit:y,onDragOver:b,onDrop:b,children:[t("div",{class:"options",children:[t(ye,{name:"format",label:r(`Format
格式`),options:Object.entries(rp),value:o,onChange:x=>s(x.currentTarget.value)}),t(lp,{format:o})]}),t("label",{class:"field",children:[r(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:x=>c(x.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:x})=>t("span",{class:"tag",children:x},x)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:r(`Remove the files
移除文件`)})]}),m.error&&t(T,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>u.current?.click(),children:r(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:u,onChange:({currentTarget:x})=>{h(x.files),x.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:r(`Open in the editor
放入编辑器`)})]})]})})}var cp=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`,lc={name:"jobs.hcl",text:cp,variables:""},cc="apply";function mp({namespace:e}){let[n,o]=C(()=>({...nr(cc)})),[s,a]=C({}),[i,l]=C(),[c,m]=C(),[d,u]=C(!1),f=X(null),h={...lc,...n},{plan:b,error:y,request:x,answered:k}=Yo(h,e),N=k===x,B=s.saved?.request===x?s.saved.answer:void 0;fe(()=>or(cc,B||Object.keys(n).length===0?void 0:n),[n,B]);let q=Z=>{o(Ye=>({...Ye,...Z})),a(Ye=>({...Ye,saved:void 0})),l(void 0)},ce=Z=>a({error:oe(Z).message}),ke=Se({to:"apply"}),Ie=N&&b!==void 0&&jn(b)&&!s.busy&&!B,dt=async()=>{b&&(a({busy:!0}),a({saved:{request:x,answer:await I("PUT","/v1/jobs",b.apply)}}),ko())},Xe=Z=>{let Ye=Z.files?.[0];Ye&&mr(Ye).then(et=>q({name:Ye.name,text:et,notes:void 0}),et=>l(oe(et).message)),Z.value=""},Ut=t(g,{children:[h.text!==lc.text&&!B&&t("button",{onClick:()=>o({}),children:r(`Discard changes
放弃修改`)}),t("button",{onClick:()=>f.current?.click(),children:r(`Open a file
打开文件`)}),t("button",{"aria-disabled":ke!=="",title:ke||void 0,onClick:()=>u(!ke),children:r(`Import
导入`)}),d&&t(ic,{onImported:q,onClose:()=>u(!1)}),t("input",{type:"file",hidden:!0,ref:f,onChange:Z=>Xe(Z.currentTarget)})]}),Kt=t(g,{children:[t("label",{class:"shadow-mode",title:r(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:h.shadow??!1,onChange:Z=>q({shadow:Z.currentTarget.checked})}),r(`Shadow mode
影子模式`)]}),t(Co,{class:"primary save",off:!Ie,denied:ke,onClick:()=>{dt().catch(ce)},children:r(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(A,{title:h.name,actions:Ut,children:[t(zt,{label:r(`Job file
作业文件`),text:h.text,onChange:Z=>q({text:Z}),diagnostics:N?y?.diagnostics.filter(({file:Z})=>Z===h.name):void 0,reveal:c}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[r(`Namespace
命名空间`),t("input",{value:w("ns"),placeholder:e,onInput:Z=>Re({ns:Z.currentTarget.value})})]}),t("label",{class:"field",children:[r(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:h.variables,onInput:Z=>q({variables:Z.currentTarget.value})})]})]})]}),t(A,{title:r(`Planned changes
保存后的效果`),actions:Kt,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`Planned changes
保存后的效果`),"aria-busy":!N,children:[hn.value&&t(T,{tone:"warn",children:hn.value}),s.error&&t(T,{tone:"bad",children:s.error}),i&&t(T,{tone:"bad",children:i}),B&&t(Yl,{answer:B}),ke&&t(T,{tone:"info",children:ke}),y&&!ke&&t(ar,{error:y,onReveal:Z=>m({...Z})}),n.notes&&t(Xl,{of:n.notes}),b&&!B&&t(ir,{plan:b})]})})]})}function dp(){return t(D,{title:r(`Apply
应用`),fill:!0,children:Mt.value?t(mp,{namespace:w("ns").trim()||ut()},Mt.value):t(Ae,{})})}p();p();var mc=/^(?:: (?=run ))?(job|run|node|worker|pool|calendar|receiver|secret|token|executor app) ([^\s,:]+)/;function dc(e,n){if(!`${Bs.applied} ${Bs.backfilled}`.split(" ").includes(e.command))return[e];let[,o="",s=""]=/^([^:]*)(.*)$/s.exec(e.subject??"")??[],a=o.split(", ").map(l=>l+s),i=a.filter(l=>l.includes(n));return(i.length>0?i:a).map(l=>({...e,subject:l}))}function uc({command:e,subject:n=""}){let o=[],s=n;for(let i=mc.exec(s);i;i=mc.exec(s)){let[l,c="",m=""]=i;o.push({kind:c,name:m}),s=s.slice(l.length)}let a=e.endsWith("_silence")?/: silence (\w+)/.exec(s):null;return a&&(o.push({kind:"silence",name:a[1]??""}),s=s.replace(a[0],"")),{objects:o,rest:s.replace(/: (pause|resume|approved|rejected)(?=$| until|, reason)/,"").replace(/^[,:]? /,"")}}var Bs={applied:"put_jobs apply_file apply_receivers apply_declared",deleted:"delete_job delete_pool delete_calendar delete_receiver delete_executor_app delete_secret delete_quota",activated:"release_job",started:"start_run run_command",cancelled:"cancel_run abort_run",retried:"retry_run retry_run_with retry_shards",modified:"set_parallel update_run put_settings set_node_status set_node_labels advance_scaling",backfilled:"queue_backfills",backfills_cancelled:"cancel_backfills",drained:"drain_node",confirmed_dead:"confirm_dead",paused:"pause_handover",secured:"secure_cluster",set:"put_secret put_quota set_clock",released:"release_times",dismissed:"dismiss_failures",erased:"erase_history",created:"put_token",revoked:"delete_token",ended:"end_sessions expire_silence",silenced:"put_silence",enrolled:"register_worker",backup_restored:"restore_backup"};function pc({command:e,subject:n=""}){return e==="set_paused"||e==="pause_many"?/^(?!.*, reason: ).*: resume$/.test(n)?"resumed":"paused":e==="decide_approval"?n.endsWith(": approved")?"approved":"rejected":e==="queue_backfills"&&n.endsWith(": heal")?"healed":Object.entries(Bs).find(([,o])=>o.split(" ").includes(e))?.[0]??e}p();function up({kind:e,name:n}){let{namespace:o,name:s}=_e(n);return{node:Wn(n),worker:Wn(n),pool:$t(n),calendar:Et(n),receiver:P("/ui/receivers",{ns:o,name:s}),secret:P("/ui/secrets",{ns:o,name:s}),token:Se({to:"administer"})?void 0:P("/ui/tokens",{name:n}),silence:P("/ui/silences",{id:n,ended:1}),"executor app":P("/ui/executors",{ns:o,app:s})}[e]}function pp({object:e}){let{kind:n,name:o}=e;if(n==="job")return t(ot,{id:_(_e(o))});if(n==="run")return t(ne,{id:o});let s=up(e);return t(s?"a":"span",{class:"name",href:s,title:o,children:t(Oe,{id:o})})}function fp(e){return{job:r(`Job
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
应用`)}[e]??e}function fc({row:e}){let{objects:n,rest:o}=uc(e);return n.length===0?t(M,{text:o}):t("span",{class:"audited",title:gt(e.subject??""),children:[n.map((s,a)=>t(g,{children:[t("small",{children:fp(s.kind)}),t(pp,{object:s})]},a)),o&&t("span",{class:"details",children:gt(o)})]})}function qs({of:{principal:e,kind:n,claimed:o,address:s}}){let a=[e&&j(n),o&&r(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??j(n)} · ${a}`,children:[e??j(n)," ",t("small",{children:a})]})}var hp=()=>[{title:r(`Time
时间`),width:_n(),cell:e=>t(R,{at:e.time})},{title:r(`Change
操作`),width:130,cell:e=>t("span",{title:e.command,children:j(pc(e))})},{title:r(`Subject
对象`),ownLine:!0,cell:e=>t(fc,{row:e})},{title:r(`By
操作者`),share:18,ownLine:!0,cell:e=>t(qs,{of:e})}];function gp(){let e={subject:w("subject").trim(),principal:w("principal").trim()},n=pe("/v1/audit",e,{on:["audit"]}),o=n.rows?.flatMap(s=>dc(s,e.subject));return t(D,{title:r(`Audit
审计`),fill:!0,children:[t(ue,{children:[t(_t,{name:"subject",label:r(`Filter by subject
按对象筛选`),main:!0}),t(_t,{name:"principal",label:r(`Exact user
操作者（全名）`)})]}),t(Nn,{list:{...n,rows:o,data:n.data&&{...n.data,items:o??[]}},label:r(`Audit
审计`),columns:hp(),keyOf:({seq:s,subject:a=""})=>`${s} ${a}`,empty:r(`No change matches the filter.
没有符合条件的操作。`)})]})}p();p();var bp=.85;function Ze({used:e,limit:n,text:o}){let s=n>0?Math.min(e/n,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=bp?"warn":"busy",style:{width:`${s*100}%`}})}),o??`${O(e)} / ${O(n)}`]})}function no(e){let n=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),o=e/1024**n;return`${o.toFixed(n>0&&o<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][n]??""}`}var zs=(e=0)=>`${Math.round(e*100)}%`,yp=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function wp({steps:e}){return t("span",{class:"spaced",children:e.map(({request:n,state:o,name:s,error:a})=>t("span",{title:a,children:t(L,{state:o,children:[s,j(o),a].filter(Boolean).join(" · ")})},n))})}var vp=()=>[{title:r(`Time
时间`),width:Ce,cell:({at:e})=>t(R,{at:e})},{title:r(`Decision
决策`),width:190,cell:({kind:e,nodes:n,want:o})=>`${e==="up"?r(`Scale up
扩容`):r(`Scale down
缩容`)} ${n} → ${o}`},{title:r(`Load
负载`),width:80,show:"minor",cell:({load:e})=>zs(e)},{title:r(`Reason
原因`),cell:({reason:e})=>t(M,{text:e})},{title:r(`Steps
步骤`),cell:wp}];function kp({events:e}){let n=e.flatMap(({steps:o})=>o.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return n===""?null:t(T,{tone:"bad",children:[r(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在提供方释放它们，然后执行：`,{requests:n})," ",t("code",{children:"rota autoscale resume"})]})}function xp({settings:e}){let n=S("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,o=s=>n?n.servers[s]+n.workers[s]:0;return t("div",{class:"card padded",children:t(re,{rows:[[r(`Provider
提供方`),e.provider?j(e.provider):r(`off
已关闭`)],[r(`Nodes ready
就绪节点`),n&&String(o("ready_for_jobs"))],[r(`Load
负载`),n&&t(Ze,{used:o("load"),limit:o("capacity")})],[r(`Limits
范围`),e.provider&&r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[r(`Limits by time of day
分时段范围`),e.hours?.map(yp).join(" · ")],[r(`New nodes per hour
每小时最多新增`),e.max_per_hour],[r(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[r(`Scale up above
扩容阈值`),e.provider&&zs(e.scale_up_at)],[r(`Scale down below
缩容阈值`),e.provider&&zs(e.scale_down_at)],[r(`Window
观察窗口`),e.provider&&St(e.window)],[r(`Scale-up cooldown
扩容冷却`),e.provider&&St(e.up_cooldown)],[r(`Scale-down cooldown
缩容冷却`),e.provider&&St(e.down_cooldown)]]})})}function Tp(){let e=S("/v1/autoscale",{on:["node","audit"],every:5e3});return t(D,{title:r(`Autoscaling
自动伸缩`),children:t(Q,{of:e,children:({settings:n,events:o})=>t(g,{children:[t(kp,{events:o}),t(we,{of:e.data}),t(xp,{settings:n}),t(A,{title:r(`Decisions
决策`),children:n.provider||o.length>0?t(J,{label:r(`Decisions
决策`),columns:vp(),rows:o,keyOf:({index:s})=>String(s),empty:r(`None yet.
暂无。`)}):t(z,{children:[t("p",{children:r(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}p();V(["off","已关闭"]);var Ws=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],Cp=["UTC",...Intl.supportedValuesOf("timeZone")];function _p({dst:e}){if(!e)return null;let n=e==="gap"?r(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):r(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:n,children:[t(L,{state:"late",children:j(e)}),n]})}var Sp=e=>[{title:r(`Due
计划时间`),width:Ce,cell:({time:n})=>t(R,{at:n,zone:e})},{title:e,width:230,show:"minor",cell:({time:n})=>t("span",{class:"mono local",children:n})},{title:r(`From now
距现在`),width:130,cell:({time:n})=>t(kn,{at:n})},{title:r(`Daylight saving
夏令时`),cell:_p}];function dr({name:e,label:n,placeholder:o,list:s}){return t("label",{class:"field",children:[n,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:w(e),placeholder:o,spellcheck:!1,autocomplete:"off",onInput:a=>Re({[e]:a.currentTarget.value})})]})}function Pp(){let e=w("expr").trim()||Ws[0],n=w("tz").trim()||"UTC",{namespace:o,name:s}=_e(w("job").trim()),a=P("/v1/cron",{expr:e,tz:n,namespace:o,job:s,after:w("after").trim(),lang:ae.value}),i=S(a,{every:1e4});return t(D,{title:r(`Cron
Cron`),zone:ee(void 0,n),children:[t("div",{class:"card padded cron",children:[t(dr,{name:"expr",label:r(`Expression
表达式`),placeholder:Ws[0]??""}),t(dr,{name:"tz",label:r(`Time zone
时区`),placeholder:n,list:"zones"}),t(dr,{name:"after",label:r(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),/(?<![a-z])h(?![a-z])|~/i.test(e??"")&&t(dr,{name:"job",label:r(`Job, whose name decides H and ~
作业（其名称决定 H 和 ~ 的取值）`),placeholder:"default/backup"}),t("datalist",{id:"zones",children:Cp.map(l=>t("option",{value:l},l))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:r(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),Ws.map(l=>t("a",{class:"tag mono",href:$({expr:l}),children:l},l))]})]}),t(Q,{of:i,children:({words:l,timezone:c,times:m})=>t(A,{title:l,class:"cron-times",children:t(J,{label:r(`Due times
计划时间`),columns:Sp(c),rows:m,keyOf:({time:d})=>d,empty:r(`This expression has no future times.
不会再触发。`)})})})]})}p();p();function ur({name:e,path:n,requires:o,after:s}){let a={verb:r(`Delete
删除`),dangerous:!0,body:t("p",{children:r(`This cannot be undone. It is refused while a job uses it.
此操作无法撤销。仍有作业使用它时，无法删除。`)}),targets:[{name:e,requires:o,perform:()=>I("DELETE",n)}],onDone:()=>U(s)};return t(F,{action:a})}var pr=({of:e,text:n})=>e.error?.status===404?t(T,{tone:"info",children:n}):t(le,{of:e}),fr=({file:e})=>t(A,{title:r(`Definition
定义`),class:"source",children:t(zt,{label:r(`Definition
定义`),text:e.text??""})}),Hs=50,Rp=()=>[{title:r(`Job
作业`),cell:e=>t(xn,{id:_(e)})},{title:r(`State
状态`),width:150,cell:e=>t($o,{job:e})},{title:r(`Next
下次触发`),width:Ce,show:"minor",cell:e=>t(R,{at:e.next,job:_(e)})}];function hr({ns:e,...n}){let o=P("/v1/jobs",{namespace:e??"*",...n,brief:!0,per_page:Hs}),s=S(o,{on:["job"]}),a=s.data?.total??0,i=a>0&&t(g,{children:[a>Hs&&t("span",{class:"muted",children:r(`Only the first {n} are shown.
仅显示前 {n} 个。`,{n:Hs})}),t("a",{href:P("/ui/jobs",{ns:e,...n}),children:r(`{n} job|{n} jobs
{n} 个作业`,{n:a})})]});return t(A,{title:r(`Jobs that use it
使用它的作业`),actions:i,class:"users",children:[t(le,{of:s}),t(J,{tall:!0,label:r(`Jobs that use it
使用它的作业`),columns:Rp(),rows:s.data?.items??(s.error&&[]),keyOf:_,empty:!s.error&&r(`No job uses it.
没有作业使用它。`)})]})}var Ap=e=>t("a",{class:"name",href:Et(e),title:e,children:t(Oe,{id:e})}),Lp=()=>[{title:r(`Name
名称`),text:e=>G(_(e)),cell:e=>Ap(_(e))},{title:r(`Country
国家或地区`),width:110,cell:({country:e})=>t(M,{text:e})},{title:r(`Holiday entries
假日条目`),width:140,show:"minor",cell:({holidays:e=[]})=>O(e.length)},{title:r(`Workday entries
工作日条目`),width:140,show:"minor",cell:({workdays:e=[]})=>O(e.length)},{title:r(`Warning
警告`),cell:({warning:e})=>t(M,{text:e})}];function Np(){let e=pe("/v1/calendars",it(),{on:["audit"]});return t(D,{title:r(`Calendars
日历`),actions:t(Wt,{of:{new:"calendar"},requires:{to:"apply"},label:r(`New calendar
新建日历`)}),children:[t("p",{class:"description",children:r(`A calendar defines working days and holidays. A schedule refers to it with only_on.
日历定义工作日和假日，计划通过 only_on 引用它。`)}),t(yt,{}),t(Fe,{label:r(`Calendars
日历`),list:e,columns:Lp(),keyOf:_,empty:r(`There are no calendars.
还没有日历。`)})]})}function Op({id:e}){let n=S(rs(e),{on:["audit"]}),{namespace:o,name:s}=_e(e),{calendar:a,file:i}=n.data??{},l={to:"apply",namespace:o},c=i&&t(g,{children:[t(Wt,{of:{calendar:e},requires:l}),t(ur,{name:G(e),path:rs(e),requires:l,after:"/ui/calendars"})]});return t(D,{title:r(`Calendar {name}
日历 {name}`,{name:G(e)}),actions:c,children:[t(pr,{of:n,text:r(`This calendar does not exist. It may have been deleted.
此日历不存在，可能已被删除。`)}),a?.warning&&t(T,{tone:"warn",children:t("span",{lang:"en",children:a.warning})}),i&&t(fr,{file:i}),i?t(hr,{ns:o,calendar:s}):!n.error&&t(Ae,{})]})}p();var Vs={to:"administer"},jp=({name:e,jobs:n})=>n>0&&!tt.value?.isolated?t("a",{href:P("/ui/jobs",{pool:e}),children:O(n)}):O(n),$p=()=>[{title:r(`Pool
资源池`),cell:({name:e})=>t("a",{class:"name",href:$t(e),title:e,children:e})},{title:r(`In use
已使用`),cell:({used:e,limit:n})=>t(Ze,{used:e,limit:n})},{title:r(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:n})=>O(Math.max(n-e,0))},{title:r(`Jobs
作业`),width:110,cell:jp}];function Ep(){let e=S("/v1/pools?per_page=1000",{on:["pool"]});return t(D,{title:r(`Pools
资源池`),actions:t(Wt,{of:{new:"pool"},requires:Vs,label:r(`New pool
新建资源池`)}),fill:!0,children:[t("p",{class:"description",children:r(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(le,{of:e}),t(J,{main:!0,label:r(`Pools
资源池`),columns:$p(),rows:e.data?.items??(e.error&&[]),keyOf:({name:n})=>n,empty:!e.error&&r(`There are no pools.
还没有资源池。`)})]})}function Fp({name:e}){let n=S(os(e),{on:["pool"]}),{pool:o,file:s}=n.data??{},a=o&&t(g,{children:[t(Wt,{of:{pool:e},requires:Vs}),t(ur,{name:e,path:os(e),requires:Vs,after:"/ui/pools"})]});return t(D,{title:r(`Pool {name}
资源池 {name}`,{name:e}),actions:a,children:[t(pr,{of:n,text:r(`This pool does not exist. It may have been deleted.
此资源池不存在，可能已被删除。`)}),o&&t(re,{rows:[[r(`In use
已使用`),t(Ze,{used:o.used,limit:o.limit})]]}),s&&t(fr,{file:s}),o?t(hr,{pool:e}):!n.error&&t(Ae,{})]})}p();p();var hc={node_lost:"节点失联",no_leader:"集群没有主节点",clock_off:"时钟有偏差",disk_full:"磁盘空间不足",receiver_failing:"无法向通知接收方发送消息",node_faulty:"节点无法启动任务",scaling_stuck:"自动伸缩停滞",node_behind:"节点的状态落后",name_conflict:"多个节点使用同一名称",node_awaited:"有作业在无限期等待一个失联的节点",node_out_of_service:"节点长期停用",node_failing:"节点上的作业全部失败",no_ready_node:"没有就绪的节点",voter_lost:"有投票节点无法访问",voter_off:"停用的投票节点长期无法访问",state_differs:"服务器之间的状态不一致",spent_times:"时钟回拨后，部分计划时间不会再次运行",output_copies:"输出副本滞后或无法保存",slow_disk:"磁盘写入缓慢",elections:"主节点选举过于频繁",backup:"备份失败或缺失",upgrade:"日志格式无法升级",crash_loop:"agent 反复崩溃",certificate:"证书即将过期或已过期",token:"令牌即将过期或已过期",bulk_pause:"批量暂停仍未结束",quota_full:"命名空间的配额已满",job_failing:"作业持续失败",job_missed:"作业错过了计划时间",job_paused:"作业长期暂停",schedule_ends:"作业的计划即将结束",run_waiting:"运行等待过久",run_blocked:"运行受阻",run_slow:"运行缓慢",shard_failed:"运行中有分片失败",work_undone:"有计划时间的工作未完成",long_task:"任务的运行时间远超平常",approval:"审批等待过久",poll:"轮询等待过久",awaited_run:"等待其他运行过久",backfill_blocked:"回填队列受阻",notify_failing:"notify 块的通知发送失败",heartbeat_withheld:"心跳已暂停发送",calendar_ends:"日历缺少未来的日期",no_executor:"应用没有已注册的执行器",no_app:"作业所需的执行器应用未声明",no_secret:"所需的机密不存在或不可用",no_node:"没有节点满足作业的要求",pool_too_small:"资源池小于任务所需",quota_too_small:"命名空间的配额小于任务所需",broken_link:"作业依赖的另一个作业不存在或不可用",upstream_idle:"作业依赖的另一个作业目前不运行",upstream_unscheduled:"上游作业已没有计划",unscheduled_wait:"所等待的作业没有相应的计划",successes_dropped:"任务与参数的组合过多，最早的成功记录已被丢弃",never_due:"作业永远不会到期",no_receiver:"命名空间没有通知接收方",path_trigger:"路径触发器无法读取目录或提交运行",boot_trigger:"开机触发器无法提交运行",reload:"重新加载配置被拒绝",schedule:"主节点无法计算作业的计划时间",call_refused:"对作业的调用被拒绝",worker_refused:"工作节点被拒绝加入",snapshot:"节点无法写入快照",setting:"agent 的配置项引用了本机没有的内容",key_file:"密钥文件缺少所需的密钥",storage:"节点无法保存任务的文件",fence:"主节点无法强制关闭失联的节点",gossip:"gossip 无法到达其他服务器",archive_gap:"服务器的归档不完整",archive_loss:"部分归档记录已丢失"};function gc({problem:e="",subject:n="",node:o,job:s,text:a}){if(!Object.hasOwn(hc,e))return a;let i=!["",o,s,e].includes(n)&&!n.startsWith("group/");return`${hc[e]??""}${i?`：${n}`:""}`}V(["leader","主节点"]);function Dp({from:e,until:n,restarted:o}){let s=Y(E(n)-E(e)),a=o?r(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):r(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:E(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var Us=[["leader","leader_elected,leader_transferred"],["node","node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],["problem","problem_started,problem_ended"],["cluster","format_raised,clock_set,backup_restored"]];function Ip(e,n){let{from:o,to:s,problem:a,text:i,kind:l}=e;return n==="problem"?ae.value==="zh"?gc(e):`${j(a??"")}: ${i}`:l==="agent_crashed"?r(`Restarted after a crash, a kill or a power cut
在崩溃、被强制终止或断电后重新启动`):o?s?`${o} → ${s}`:l==="backup_restored"?r(`Backup of {from}
{from} 的备份`,{from:o}):r(`Previously {from}
此前为 {from}`,{from:o}):""}function Mp(e){let{seq:n,at:o,kind:s,node:a="",namespace:i,job:l,more:c=0,more_nodes:m=[]}=e,d=Us.find(([,h])=>h.split(",").includes(s))?.[0]??"cluster",u=c>0&&r(`Other workers: {more} ({names})
另有 {more} 个工作节点（{names}）`,{more:c,names:m.join(", ")+(c>m.length?", …":"")}),f=[Ip(e,d),u].filter(Boolean).join(" · ");return{id:`history ${n}`,at:E(o),kind:d,state:s,subject:a,detail:f,original:d==="problem"?e.text:void 0,job:i&&l?_({namespace:i,job:l}):void 0}}var Jp=()=>[{title:r(`Time
时间`),width:Ce,cell:({at:e,job:n})=>t(R,{at:e,job:n})},{title:r(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>j(e)},{title:r(`Event
事件`),width:170,cell:({state:e})=>t(L,{state:e})},{title:r(`Subject
对象`),share:16,cell:({subject:e,job:n})=>n?t(ot,{id:n}):e?t(Dt,{names:[e]}):t(Te,{})},{title:r(`Details
详情`),cell:({subject:e,job:n,detail:o,original:s})=>t(M,{text:[n&&e,o].filter(Boolean).join(" · "),original:s,job:n})},{title:r(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(ne,{id:e})}],Bp="draining,maintenance,standby,faulty";function qp(){let e=Us.find(([u])=>u===w("kind"))?.[1],n=S(P("/v1/cluster-events",{kinds:e,per_page:1e3}),{on:["leader","node"],every:5e3}),o=S("/v1/outages",{on:["leader"],every:1e4}),s=S("/v1/nodes?role=server&per_page=1000",{on:["node"]}),a=S(`/v1/nodes?role=worker&state=${Bp}&per_page=1000`,{on:["node"]}),i=S("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),l=[n,o,s,a,i],[c]=[n.data,o.data,i.data].sort((u,f)=>E(f?.incomplete?.complete_from)-E(u?.incomplete?.complete_from)),m=[...n.data?.items.map(Mp)??[],...Ya.value,...o.data?.items.map(Dp)??[],...[s,a].flatMap(({data:u})=>u?.items??[]).filter(u=>ti(u.set_status,u)).map(u=>ei(u,u.set_status)),...i.data?.items.map(u=>ni(u))??[]],d=[...new Map(m.map(u=>[u.id,u])).values()].filter(({kind:u})=>!w("kind")||u===w("kind")).sort((u,f)=>f.at-u.at);return t(D,{title:r(`Events
事件`),fill:!0,children:[t(ue,{children:[t(Ue,{name:"kind",label:r(`Kind
类型`),all:r(`Any kind
所有类型`),words:[...Us.map(([u])=>u),"notification"]}),t("span",{class:"muted",children:r(`Delivered notifications and earlier drains appear only if this tab has seen them.
已送达的通知和较早的排空操作仅在本标签页观察到时才会显示。`)})]}),t(le,{of:l.find(({error:u})=>u)??{}}),t(we,{of:c}),t(J,{main:!0,label:r(`Events
事件`),columns:Jp(),rows:l.every(({data:u,error:f})=>u??f)?d:void 0,keyOf:({id:u})=>u,empty:r(`There are no events.
没有事件。`)})]})}p();p();function bc({name:e,label:n}){let o=ee(),s=nt(w(e),be()),a=({currentTarget:{value:l}})=>{let c=nt(`${l}Z`,0);c&&Re({...Ti,[e]:pt(ai(c,o))})},i=s?Be(s,o).slice(0,16):"";return t("input",{type:"datetime-local",name:e,"aria-label":n,defaultValue:i,onChange:a},`${o} ${fn.value}`)}var yc=["-1h","-12h","-24h","-7d","-30d"];function $n({usual:e=""}){let n=w("from")||e,o=w("to")!==""||n!==""&&!yc.includes(n),s=a=>{let i=nt(n,be())||nt("-24h",be()),l=c=>pt(Math.ceil(c/6e4)*6e4);U(Zt(a==="custom"?{from:l(i),to:l(be())}:{from:a,to:null}))};return t(g,{children:[t("select",{name:"period","aria-label":r(`Period
时间范围`),value:o?"custom":n,onChange:a=>s(a.currentTarget.value),children:[!e&&t("option",{value:"",children:r(`Any time
不限时间`)}),yc.map(a=>t("option",{value:a,children:r(`Last {duration}
最近{duration}`,{duration:Y(Ne(a))})},a)),t("option",{value:"custom",children:r(`Custom range
自定义…`)})]}),o&&t("span",{class:"range",children:[t(bc,{name:"from",label:r(`From
从`)}),"–",t(bc,{name:"to",label:r(`To
到`)})]})]})}var wc="-24h",Ks=3,vc=50;function Gs({report:e,filter:n,children:o}){if(e.truncated)return t("span",{children:o});let a={...{ns:w("ns"),job:w("job"),q:w("q"),label:Tt("label")},failure_group:"any",by:"ended",from:e.from,to:e.to,...n};return t("a",{href:P("/ui/runs",a),children:o})}var kc=e=>r(`{n} failed run|{n} failed runs
{n} 次失败的运行`,{n:e}),zp=(e,n)=>[{title:r(`State
状态`),width:136,cell:o=>o.failing?t(L,{state:"failing"}):t(L,{state:"none",children:r(`past failure
过去的失败`)})},{title:r(`Failed runs
失败的运行`),width:100,show:"minor",cell:({namespace:o,job:s,runs:a})=>t(Gs,{report:e,filter:{failure_group:n.id,ns:o,job:s},children:O(a)})}];function Wp({report:e,group:n}){let{id:o,jobs:s,failure:a}=n,i=w("open")===o,l=s.filter(({failing:m})=>m).map(qi),c=l.length>1&&t(F,{action:{...Sn(l),verb:r(`Retry all failing jobs
重试仍在失败的作业`)}});return t(A,{title:n.retry_cancelled?r(`The run failed, and its retry was cancelled
运行失败，且其重试已被取消`):t(zi,{jobs:s}),actions:c,class:"failure",children:[t("p",{class:"spaced muted",children:[t(Gs,{report:e,filter:{failure_group:o},children:kc(n.runs)}),t("span",{children:r(`{n} job|{n} jobs
{n} 个作业`,{n:s.length})}),n.runs>1&&t("span",{children:[t(R,{at:n.first_at})," – ",t(R,{at:n.last_at})]}),!!a?.exit_code&&n.error_line&&t("span",{children:r(`exit code {code}
退出码 {code}`,{code:String(a.exit_code)})}),a?.kind!=="exit"&&s.length===1&&t("span",{class:"error-line",children:s[0]?.error_line})]}),t(Wi,{jobs:i?s:s.slice(0,Ks),more:zp(e,n)}),s.length>Ks&&t("div",{class:"card-foot",children:t("button",{class:"link","aria-expanded":i,onClick:()=>U($({open:i?null:o})),children:i?r(`Show fewer
收起`):r(`Show {n} more
显示其余 {n} 项`,{n:s.length-Ks})})})]})}function Hp({report:e}){let n=Pe("groups")||vc;return t(g,{children:[t(we,{of:e}),e.truncated&&t(T,{tone:"warn",children:r(`Only the newest {n} failures are counted. Choose a shorter period for the others.
只统计了最近的 {n} 次失败。请选择更短的时段以查看其余的失败。`,{n:e.runs})}),e.runs===0&&t(z,{children:e.incomplete?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`No run has failed in this period.
此时段内没有失败的运行。`)}),e.groups.slice(0,n).map(o=>t(Wp,{report:e,group:o},o.id)),e.groups.length>n&&t("button",{onClick:()=>U($({groups:n+vc})),children:r(`Show more causes
显示更多原因`)})]})}function Vp(){let e=P("/v1/failures",{...Ke(),from:w("from")||wc,to:w("to")}),n=S(e,{on:["run"]}),o=n.data,s=!!o?.runs&&t("span",{class:"spaced muted",children:[t(Gs,{report:o,children:kc(o.runs)}),r(`{n} cause|{n} causes
{n} 种原因`,{n:o.groups.length})]});return t(D,{title:r(`Failures
失败`),aside:s,children:[t(ue,{children:[t(ht,{}),t($n,{usual:wc})]}),t(Q,{of:n,children:a=>t(Hp,{report:a})})]})}p();p();function xc(e,n){return e.length>0&&t("span",{class:"spaced",children:[...new Set(e)].map(o=>t("a",{href:n(o),children:o},o))})}function Tc({namespace:e,spec:n}){let o=n?.schedules?.flatMap(({only_on:a})=>a?.replace(/\.\w+$/,"")??[])??[],s=n?.tasks.flatMap(({pools:a=[]})=>a.map(({name:i})=>i))??[];return[[r(`Calendars
日历`),xc(o,a=>Et(_({namespace:e,name:a})))],[r(`Pools
资源池`),xc(s,$t)]]}p();p();p();var Sc=Ad(_c(),1);var Kp=/[\x00-\x08\x0a-\x1f]/g,gr=e=>e.replace(Kp,n=>String.fromCharCode(9216+n.charCodeAt(0))),Gp=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function Vt({text:e}){return e.includes("\x1B[")?t(g,{children:Sc.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:n,fg:o,decorations:s},a)=>t("span",{"data-colour":Gp(o),class:s.includes("bold")?"bold":void 0,children:gr(n)},a))}):t(g,{children:gr(e)})}p();p();p();var Qp=/[^\r]{1,1000}/gu;function Pc(e){return e.streams.map(n=>({...n,lines:e.lines.filter(({stream:o})=>o===n.stream)}))}function Zp(e){let n=[],o,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,n.at(-1)?.time??0),d=c.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(Qp)??[""]).forEach((f,h)=>n.push({stream:a,offset:i,piece:h,time:m,text:f}))};for(let a of e.flatMap(i=>i.lines))o=o?{...o,text:o.text+a.text}:a,a.text.endsWith(`
`)&&(s(o),o=void 0);return o&&s(o),n}function Xp(e,{offset:n,first:o,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=n>o&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var br=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(n){this.streams.clear(),this.sizes.clear(),this.append(n)}append(n){let o=this.streams.size===0;for(let s of Pc(n)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,Rc(i?[...a,s]:[s],"oldest")),o=!0)}o&&this.merge()}prepend(n,o){let s=this.streams.get(n)??[],a=o.flatMap(Pc),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(n,Rc([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let n=this.ranges.map(d=>{let u=this.streams.get(d.stream)??[];return{...d,rows:Xp(Zp(u),d,u)}}),o=n.filter(({offset:d,first:u})=>d>u).map(({stream:d,rows:u})=>({stream:d,time:u[0]?.time??0})),s=n.filter(({next:d,size:u})=>d<u).map(({stream:d,rows:u})=>({stream:d,time:u.at(-1)?.time??1/0})),[a]=o.sort((d,u)=>u.time-d.time),[i]=s.sort((d,u)=>d.time-u.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:d})=>l>c||d>=l&&d<=c;this.rows=n.flatMap(({rows:d})=>d.filter(m)).sort((d,u)=>d.time-u.time)}get ranges(){return[...this.streams].map(([n,o])=>({stream:n,offset:o[0]?.offset??0,next:o.at(-1)?.next??0,first:o.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(n)??0}))}get extent(){let n=o=>this.ranges.reduce((s,a)=>s+Math.max(o(a),0),0);return{before:n(o=>o.offset-o.first),behind:n(o=>o.size-o.next),size:n(o=>o.size)}}};function Rc(e,n){let o=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(o()>1048576||s()>2e4);)e.splice(n==="oldest"?0:-1,1);return e}var Yp=32768,Zs=65536,ef=8192,tf=4*Zs,oo=({run:e,...n},o={})=>ge(e,"/logs",{...n,...o}),yr=class{constructor(n){this.ref=n}ref;buffer=new br;missing="";tailOnly=!1;async read(n){let o=await yo(oo(this.ref,{format:"lines",limit:Zs,...n}));return this.missing=o.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=o.headers.get("X-Rota-Log-Source")==="tail",await o.json()}async toEnd(){this.buffer.reset(await this.read({tail:Yp}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:n,offset:o,time:s}){let a=n==="both"?{offset:0}:{[`${n}_offset`]:Math.max(o-ef,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(n){if(this.tailOnly||n&&this.buffer.extent.behind>tf)return this.toEnd();let o=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...o,stream:s&&!n?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let n=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!n)return;let{stream:o,offset:s,first:a}=n,i=[];for(let l=Math.max(a,s-Zs);l<s;){let c=await this.read({stream:o,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(o,i)}};var nf=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&"),wr=({text:e,regexp:n})=>n?e:nf(e);function vr({grep:e,ignore_case:n}){if(!/[*+?{(]/.test(e.replace(/\\./g,"")))try{return new RegExp(e,n?"iu":"u")}catch{return}}async function kr(e,n,o,s,a){let i=async(u={})=>{let f=await yo(oo(e,{...n,...u}),{signal:s});return{...await f.json(),missing:f.headers.get("X-Rota-Log-Missing")??""}},l=a??await i(),c=[...l.lines],m=new Map(l.streams.map(({stream:u,size:f})=>[u,f])),d=({stream:u,next:f,size:h})=>u!=="both"&&f<Math.min(m.get(u)??0,h);for(;c.length<=o&&l.streams.some(d);){if(l=await i(Object.fromEntries(l.streams.map(({stream:u,next:f})=>[`${u}_offset`,f]))),l.streams[0]?.stream==="both")return{lines:c,limited:!1,missing:r(`The node became unreachable during the search.
节点在搜索期间变得无法访问。`)};c.push(...l.lines)}return{lines:c.slice(0,o),limited:c.length>o,missing:l.missing??""}}function Ac(e,n){let o=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=n?.exec(o);if(!s)return[o.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${o.slice(s.index-40,s.index)}`:o.slice(0,s.index),s[0],o.slice(a,a+1e3)]}function xr({line:e,pattern:n}){let[o,s,a]=Ac(e,n);return t("bdi",{children:[t(Vt,{text:o}),s&&t("mark",{children:t(Vt,{text:s})}),t(Vt,{text:a})]})}p();var Xs=({stream:e,offset:n,time:o})=>`${e},${n},${o??""}`;function Lc(e){let[,n,o,s=""]=/^(stdout|stderr|both),(\d{1,15}),(.*)$/.exec(e)??[];if(n)return{stream:n,offset:Number(o),time:Date.parse(s)?s:null}}var Tr=(e,n)=>e.stream===n?.stream&&e.offset===n.offset,Nc=(e,n)=>e.findLastIndex(o=>Tr(o,n)&&o.piece===n.piece&&(o.start??0)<=(n.start??0));function Oc(e,{stream:n,offset:o},s=""){let a=e.findLastIndex(d=>d.stream===n&&d.offset<=o),i=e[a];if(!i)return-1;let l=Math.min(Math.floor((o-i.offset)/1e3),i.piece),c=e.findIndex(d=>Tr(d,i)&&d.piece===l),m=e.slice(c,a+1).findIndex(d=>d.text.toLowerCase().includes(s.toLowerCase()));return c+Math.max(m,0)}p();var En=20,ro=1e4,Cr=5e3,rf=20,sf=500,_r=class{constructor(n){this.request=n}request;result={state:"searching",hits:[],runs:0,searchedRuns:0,searchedAttempts:0,gaps:[],gapCount:0,truncated:0};abort=new AbortController;stop(){this.end("stopped")}end(n,o=""){this.result.state==="searching"&&([this.result.state,this.result.error]=[n,o],this.abort.abort())}async run(){try{let n=await this.listRuns();this.result.runs=n.length;for(let o of n)await this.searchRun(o),this.result.searchedRuns++;this.end("done")}catch(n){this.end("failed",oe(n).message)}}async listRuns(){let{namespace:n,name:o}=_e(this.request.job),{runs:s}=this.request,a=E(this.request.since),i=[],l;do{let c=P("/v1/runs",{namespace:n,job:o,per_page:Math.min(s+En,sf),page_token:l}),{items:m,next_page_token:d,incomplete:u}=await ss(c,this.abort.signal),f=m.filter(b=>b.started_at&&(!b.ended_at||E(b.ended_at)>=a));i.push(...f.map(({id:b,started_at:y})=>({id:b,started_at:y})));let h=m.at(-1);l=h?.archived&&E(h.ended_at)<a?void 0:d,this.result.hasOlderRuns=i.length>s,this.result.incomplete=!this.result.hasOlderRuns&&E(u?.complete_from)>a?u:void 0}while(l&&!this.result.hasOlderRuns);return i.slice(0,s)}get query(){let{grep:n,ignore_case:o,stream:s,since:a}=this.request;return{grep:n,ignore_case:o,stream:s,since:a}}async searchRun(n){let{result:o,abort:s}=this,a;do{let i=ge(n.id,"/matches",{...this.query,task:this.request.task,page_token:a}),l=await ss(i,s.signal).catch(c=>{if(oe(c).status!==404)throw c});if(!l)return;o.calledRun??=l.called_run_id,o.truncated+=l.truncated??0,o.searchedAttempts+=l.searched-l.attempts.length;for(let c of l.attempts)await this.finishAttempt(n,c);a=l.next_page_token}while(a)}async finishAttempt(n,o){let{task:s,shard:a,attempt:i}=o,l={run:n,task:s,shard:a,attempt:i,name:o.sharded||o.name?`${s}/${o.name??a}`:s},{lines:c,missing:m}=await kr({run:n.id,task:s,shard:a,attempt:i},this.query,Cr+1,this.abort.signal,o).catch(d=>({lines:o.lines,missing:oe(d).message}));this.abort.signal.throwIfAborted(),this.record(l,c,m),this.abort.signal.throwIfAborted()}record(n,o,s){let{result:a}=this;a.searchedAttempts++,s&&a.gapCount++,s&&a.gaps.length<rf&&(a.gaps=[...a.gaps,{source:n,why:s}]);let i=Cr-a.hits.length;o.length>0&&(a.hits=[...a.hits,...o.slice(0,i).map(l=>({source:n,line:l}))]),o.length>i&&this.end("limited")}};p();V(["off","已关闭"]);var $c=["-1h","-24h","-7d","-30d"],jc=["grep","regexp","ignore_case","task","stream","since","runs"];function Ys({name:e,label:n,all:o,values:s,textOf:a=String}){return t("select",{name:e,"aria-label":n,children:[t("option",{value:"",children:o}),[...new Set([...s,w(e)])].filter(Boolean).map(i=>t("option",{value:i,selected:i===w(e),children:a(i)},i))]})}var af=e=>$c.includes(e)?r(`Last {duration}
最近{duration}`,{duration:Y(Ne(e))}):e;function Ec({job:e,onRepeat:n}){let o=a=>{a.preventDefault();let i=new FormData(a.currentTarget),l=Object.fromEntries(jc.map(c=>[c,i.get(c)??""]));jc.every(c=>l[c]===w(c))?n():U($(l))},s=e?.spec?.tasks.map(({name:a})=>a)??[];return t("form",{class:"filters log-search",role:"search",onSubmit:o,children:[t("input",{type:"search",name:"grep","data-key":"/",required:!0,"aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),spellcheck:!1,autocomplete:"off",defaultValue:w("grep")}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"ignore_case",value:"true",defaultChecked:w("ignore_case")==="true"}),r(`Ignore case
忽略大小写`)]}),t("label",{class:"check",children:[t("input",{type:"checkbox",name:"regexp",value:"true",defaultChecked:w("regexp")==="true"}),r(`Regular expression
正则表达式`)]}),t(Ys,{name:"task",label:r(`Task
任务`),all:r(`All tasks
全部任务`),values:s}),t(Ys,{name:"stream",label:r(`Stream
输出流`),all:r(`Both streams
两个输出流`),values:["stdout","stderr"]}),t(Ys,{name:"since",label:r(`Period
时间范围`),all:r(`Any time
不限时间`),values:$c,textOf:af}),t("label",{class:"check",title:r(`By default, the newest {n} runs are searched, or all runs of the period.
默认搜索最近 {n} 次运行，或所选时间范围内的所有运行。`,{n:En}),children:[r(`Newest runs
最近运行次数`),t("input",{type:"number",name:"runs",min:1,max:ro,defaultValue:w("runs")})]}),t("button",{type:"submit",class:"primary",children:r(`Search
搜索`)})]})}var lf=200;function cf(e){let n=Math.min(Pe("runs"),ro)||(w("since")?ro:En),o=wr({text:w("grep"),regexp:w("regexp")==="true"}),[s,a,i]=[w("task"),w("stream"),w("since")];return{job:e,runs:n,grep:o,task:s,stream:a,since:i,ignore_case:w("ignore_case")==="true"}}var Sr;function mf(e){let n=JSON.parse(e);if(!n.grep)return;if(Sr?.key===e&&Sr.visit!==fn.peek())return Sr.search;let o=nt(n.since??"",be()),s=new _r({...n,since:o?pt(o):n.since});return s.run(),s}function df(e,n){let[o,s]=C(),[,a]=C(0);return de(()=>{let i=mf(e),l=fn.peek();if(s(i),!i)return;let c=setInterval(()=>{i.result.state!=="searching"&&clearInterval(c),a(m=>m+1)},lf);return()=>{clearInterval(c),i.stop(),Sr={key:e,visit:l,search:i}}},[e,n]),o}var Pr=({run:e,task:n,shard:o,attempt:s},a)=>Le(e.id,{task:n,shard:o,attempt:s,line:a});function uf({request:e,result:{hits:n,state:o}}){let s=he(()=>vr(e),[e]),a=[{title:r(`Time
时间`),width:Ce,cell:({source:c,line:m})=>t(R,{at:m.time??c.run.started_at,job:e.job})},{title:r(`Run
运行`),width:140,show:"minor",cell:({source:c})=>t("span",{class:"mono",children:ds(c.run.id)})},{title:r(`Task
任务`),share:20,cell:({source:c})=>t(on,{name:c.name,number:c.attempt})},{title:r(`Line
行`),cell:({source:c,line:m})=>t("a",{class:"hit",href:Pr(c,Xs(m)),children:m.text.trim()?t(xr,{line:m.text,pattern:s}):r(`(empty line)
（空行）`)})}],i=({source:c,line:m})=>`${Pr(c)} ${Xs(m)}`,l=o==="searching"?r(`Searching…
正在搜索…`):r(`No line matches in the output that was searched.
已搜索的输出中没有匹配的行。`);return t(J,{label:r(`Matches
匹配项`),tall:!0,columns:a,rows:n,keyOf:i,empty:l})}function pf({result:{gaps:e,gapCount:n}}){return t(T,{tone:"warn",children:t("details",{open:n<=3,children:[t("summary",{children:r(`The output of {n} attempt was not searched completely.|The output of {n} attempts was not searched completely.
有 {n} 次尝试的输出未能完整搜索。`,{n})}),e.map(({source:o,why:s})=>t("p",{children:[t("a",{href:Pr(o),children:`${ds(o.run.id)} ${o.name} #${o.attempt}`}),": ",s]},Pr(o))),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})})}function ff({request:e,result:n}){let{state:o,truncated:s,calledRun:a}=n;return t(g,{children:[o==="failed"&&t(T,{tone:"bad",children:n.error}),o==="stopped"&&t(T,{tone:"warn",children:r(`The search was stopped, so more lines may match.
搜索已停止，可能还有其他匹配的行。`)}),o==="limited"&&t(T,{tone:"warn",children:r(`The search ended after {n} lines. Narrow it to see the others.
搜索在找到 {n} 行后结束。请缩小范围以查看其余的行。`,{n:Cr})}),n.gapCount>0&&t(pf,{result:n}),s>0&&t(T,{tone:"info",children:r(`The beginning of some output was dropped because of output_limit, and was not searched (attempts: {n}).
部分输出的开头因 output_limit 已被丢弃，未被搜索（{n} 次尝试）。`,{n:s})}),n.hasOlderRuns&&t(T,{tone:"info",children:r(`Older runs are not searched, because the limit is {n}.
搜索上限为 {n} 次运行，更早的运行未被搜索。`,{n:e.runs})}),t(we,{of:n}),a&&t(T,{tone:"info",children:[r(`Called runs are not searched. Search the job of such a run instead:
被调用的运行不在搜索范围内。请改为搜索其所属的作业：`)," ",t(ne,{id:a})]})]})}function hf({request:e,result:n,onStop:o}){let{hits:s,searchedRuns:a,runs:i,searchedAttempts:l,state:c}=n,m=t(g,{children:[t("small",{role:"status","aria-busy":c==="searching",children:r(`Runs searched: {done} of {runs}. Attempts searched: {attempts}.
已搜索 {done} / {runs} 次运行，共 {attempts} 次尝试。`,{done:a,runs:i,attempts:l})}),c==="searching"&&t("button",{onClick:o,children:r(`Stop
停止`)})]});return t(A,{title:r(`Matching lines: {count}
匹配的行数：{count}`,{count:s.length}),actions:m,class:"hits",children:[t(ff,{request:e,result:n}),(c!=="failed"||s.length>0)&&t(uf,{request:e,result:n})]})}function Fc({id:e,job:n}){let[o,s]=C(0),a=df(JSON.stringify(cf(e)),o);return t(g,{children:[t(Ec,{job:n,onRepeat:()=>s(o+1)},fn.value),a?t(hf,{request:a.request,result:{...a.result},onStop:()=>a.stop()}):t(z,{children:r(`Search the output of the job's newest {n} runs, or of a period.
搜索此作业最近 {n} 次运行或某个时间范围内的输出。`,{n:En})})]})}p();p();var Rr=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],ln=10;function gf({job:e}){let n=_(e),o=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return!e.first&&!e.note&&o===0?null:t("p",{children:[G(n),": ",t(R,{at:e.first,job:n})," – ",t(R,{at:e.last,job:n})," ",o>0&&r(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:o})," ",gt(e.note??"",n)]})}function bf({time:e}){let n=_(e),o=e.resumes?r(`Its run is resumed.
将继续原运行。`):r(`It gets a new run.
将启动新的运行。`);return t("p",{children:[t(L,{state:e.state})," ",G(n)," ",t(R,{at:e.time,job:n})," ",t("strong",{children:e.left_out?r(`Left out:
已略过：`):o})," ",gt(e.left_out??"",n)," ",e.may_have_run&&r(`Its result was lost, so its work may have been done.
其结果已丢失，工作可能已经完成。`),e.fix&&t(g,{children:[t("br",{}),t("code",{children:e.fix})]})]})}function ea(e,n){let o=c=>e.reduce((m,d)=>m+(d[c]??0),0),[s,a]=[o("undecided"),o("left_out")-o("undecided")],i=e.flatMap(c=>c.times??[]).sort((c,m)=>+!c.left_out-+!m.left_out),l=e.flatMap(c=>c.jobs);return t(g,{children:[t("p",{children:[t("strong",{children:r(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:o("queued")})})," ",a>0&&r(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:a})," ",s>0&&r(`Times that need your decision: {n}.
需要你决定的时间：{n} 个。`,{n:s})]}),l.slice(0,ln).map((c,m)=>t(gf,{job:c},m)),l.length>ln&&r(`and {n} more
另有 {n} 项`,{n:l.length-ln}),i.slice(0,ln).map((c,m)=>t(bf,{time:c},m)),i.length>ln&&r(`Only the first {n} times are listed.
仅列出前 {n} 个时间。`,{n:ln}),(s>0||n)&&t(qe,{name:"again",defaultChecked:n,label:r(`Start new runs instead, which also repeat the tasks that have succeeded
改为启动新的运行，已成功的任务也会重新运行`)},"again")]})}var Ic=()=>({"Accept-Language":ae.value}),Mc=e=>I("POST",P("/v1/heal",e),void 0,Ic()),ta=e=>r(`{n} run was queued.|{n} runs were queued.
已将 {n} 次运行加入队列。`,{n:e});function na({queued:e,jobs:n,times:o}){if(e===0)throw new xe(o?.[0]?.left_out??n[0]?.note??r(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`));return e}var Jc=()=>t("p",{children:r(`Makes up each time with the current version, oldest first. A run that has partly succeeded is resumed.
按当前版本，从早到晚补跑每个时间。已部分成功的运行将从中断处继续。`)}),oa=e=>e.schedules.length>0||!!e.after,Bc=({zone:e,period:n})=>t(g,{children:[t("div",{class:"columns",children:[t(ls,{name:"from",label:r(`From
从`),zone:e,initial:n?.from,required:!0}),t(ls,{name:"to",label:r(`Until
至`),zone:e,initial:n?.to,hint:r(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(H,{name:"parallel",type:"number",min:1,placeholder:"1",label:r(`Concurrent runs
并发运行数`),hint:r(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),qc=(e,n)=>({from:cs(e,"from",n),to:cs(e,"to",n),parallel:K(e,"parallel")});function zc(e){let n=_(e),o=ee(n),s=e.spec?.params??[],a=c=>K(c,"times")==="failed"&&c.has("again"),i=(c,m)=>{let d=K(c,"times"),u={...qc(c,o),again:d==="again"||a(c),failed:d==="failed",dry_run:m};return I("POST",te(n,"/backfill",u),{params:xi(c)},Ic())},l=c=>i(c,!1).then(na);return{verb:r(`Backfill
回填`),effect:ta,icon:"play",body:t(g,{children:[t("p",{children:r(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(Bc,{zone:o}),t(ye,{name:"times",label:r(`Times to run
要运行的时间`),options:[["",r(`Times that have had no run
尚未运行的时间`)],["failed",r(`Times whose latest run failed
最近一次运行失败的时间`)],["again",r(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(ki,{params:s}),t(Ft,{dryRun:async c=>ea([await i(c,!0)],a(c))})]}),targets:oa(e)?[{name:G(n),requires:vn(n),perform:l}]:[]}}var Wc=e=>({verb:r(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:r(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),effect:n=>r(`{n} time was removed from the queue.|{n} times were removed from the queue.
已从队列中移除 {n} 个时间。`,{n}),targets:[{name:G(e),requires:vn(e),perform:async()=>(await I("DELETE",te(e,"/backfill"))).times}]});function Ar(e,n,o,s){let a=e.namespace==="*",i=(l,c)=>{let m=Qt(l,"namespace")??e.namespace,d=K(l,"reason"),u=d==="undone"?{undone:!0}:{reason:d},f={...e,...qc(l,o),...u,namespace:m,again:l.has("again"),dry_run:c};return Mc(f)};return{verb:r(`Make up times
补跑`),effect:ta,icon:"play",body:t(g,{children:[t(Jc,{}),a&&t(H,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:wo("*"),hint:r(`* means all namespaces.
* 表示所有命名空间。`)}),t(Bc,{zone:o,period:s}),t(ye,{name:"reason",initial:s?.times,label:r(`Times to run
要运行的时间`),options:[["undone",r(`Failed, cancelled and missed times
失败、已取消和错过的时间`)],["",r(`Skipped for any reason except calendar, shadow and restored
因日历排除、影子模式和从备份恢复以外的原因而跳过`)],...Rr.map(l=>[l,`${j("skipped")}: ${Ro(l)}`])]}),t(Ft,{dryRun:async l=>ea([await i(l,!0)],l.has("again"))})]}),targets:[{name:n,requires:{to:"operate",namespace:a?void 0:e.namespace},perform:l=>i(l,!1).then(na)}]}}var ra=({undone:e})=>e==="failed"||e==="cancelled";async function Dc(e,n,o){let{namespace:s,job:a,reason:i,scheduled_at:l,until:c}=e,m={namespace:s,job:a,from:l,to:pt(E(c??l)+1),...ra(e)?{undone:!0}:{reason:i}},d=f=>Mc({...m,...f}),u=n.has("again")&&!!(await d({dry_run:!0})).undecided;return d({again:u,dry_run:o})}function yf(e){let n=s=>(s.count??1)-(s.healed??0),o=e.filter(s=>ra(s)||s.outcome==="skipped"&&s.undone!=="queued"&&n(s)>0);return{verb:r(`Make up times
补跑`),effect:ta,icon:"play",body:t(g,{children:[t(Jc,{}),o.some(s=>s.reason==="restored")&&t("p",{children:t("strong",{children:r(`Times that a restore skipped may have run. Check that before you run them.
从备份恢复时跳过的时间可能已运行，请先确认再补跑。`)})}),o.length>ln?t("p",{children:r(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:o.reduce((s,a)=>s+Math.max(n(a),1),0)})}):t(Ft,{dryRun:async s=>ea(await Promise.all(o.map(a=>Dc(a,s,!0))),s.has("again"))})]}),targets:o.map(s=>({name:`${G(_(s))} ${en(E(s.scheduled_at),ee(_(s)))}`,requires:vn(_(s)),perform:a=>Dc(s,a,!1).then(na)}))}}var so=e=>[yf(e.filter(n=>!n.upstream?.had_params)),Sn(e.flatMap(n=>n.upstream?.had_params&&ra(n)&&n.run_id&&n.result?{...n,id:n.run_id,state:n.result}:[]))];function Hc({id:e,job:n}){let{namespace:o,name:s}=_e(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=pe(a,{namespace:o},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=n&&t(g,{children:[t(F,{action:zc(n)}),oa(n)&&t(F,{action:Ar({namespace:o,job:s},G(e),ee(e))}),l&&t(F,{action:Wc(e)})]});return t(A,{title:r(`Runs for past times
为过去的时间运行`),actions:c,children:t(Fe,{label:r(`Backfills
回填`),list:i,columns:[{title:r(`Due
计划时间`),width:Ce,cell:m=>t(R,{at:m.time,job:e})},{title:r(`State
状态`),width:124,cell:m=>t(L,{state:m.queued?"queued":m.result??"started"})},{title:r(`Run
运行`),width:134,cell:m=>t(ne,{id:m.run_id})},{title:r(`Trigger
触发方式`),width:100,show:"minor",cell:m=>j(m.trigger)},{title:r(`Details
详情`),cell:m=>t(M,{text:m.blocked??je(m.by),job:e})}],keyOf:m=>m.time??"",empty:r(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}p();p();var wf=e=>e.split(Si).map((n,o)=>o%2?t(ne,{id:n},o):n),vf=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function Vc({text:e,job:n}){return t(g,{children:e.split(vf).map((o,s)=>s%2?t("code",{children:o},s):wf(gt(o,n)))})}function Fn({why:e,job:n}){return t("div",{class:"explanation",children:e.lines.map((o,s)=>{let{label:a="",cause:i}=e.untranslated?.find(c=>c.line===s)??{},l=i?`${a}：${No(i)}`:o;return t("p",{children:[e.output_lines?.includes(s)?t(Vt,{text:l}):t(Vc,{text:l,job:n}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(Vc,{text:i.text,job:n})})]},s)})})}p();var Lr=(e,n)=>`${e}@${n??""}`;function sa({fire:{undone:e,healed:n=0,count:o=1,healed_by:s,heal_result:a}}){return e==="queued"||s&&!a?t(L,{state:"running",children:r(`healing
补跑中`)}):s&&e==="failed"?t(L,{state:"failed",children:r(`heal failed
补跑失败`)}):s&&e==="cancelled"?t(L,{state:"cancelled",children:r(`heal cancelled
补跑已取消`)}):o>1&&n>0&&n<o?t(L,{state:"partial",children:`${j("healed")} ×${O(n)}`}):a==="succeeded"||n>0?t(L,{state:"healed"}):null}function kf({fire:e}){let n=_(e),o={from:e.scheduled_at,to:pt(E(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=S(te(n,"/times",o));return t(Q,{of:s,children:({times:a,count:i})=>t(g,{children:[t(J,{label:r(`Due times
计划时间`),columns:[{title:r(`Due times
计划时间`),cell:l=>t(R,{at:l,job:n})}],rows:a,keyOf:String,empty:r(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function xf({job:e,at:n}){let o={on:["fire","run"],job:e},s=S(te(e,"/why",{at:n,lang:ae.value}),o),i=S(te(e,"/fires",{from:n,to:pt(E(n)+1),per_page:10}),o).data?.items.find(l=>E(l.scheduled_at)===E(n));return t(g,{children:[t(re,{rows:[[r(`Job
作业`),t(ot,{id:e})],[r(`Due
计划时间`),t(R,{at:n,job:e})],[r(`Until
至`),i?.until&&t(R,{at:i.until,job:e})],[r(`Run
运行`),i?.run_id&&t(ne,{id:i.run_id})],[r(`Upstream run
上游运行`),i?.upstream?.run_id&&t(ne,{id:i.upstream.run_id})],[r(`Upstream succeeded
上游成功时间`),i?.upstream&&t(R,{at:i.upstream.due_at,job:e})],[r(`Upstream day
上游日期`),i?.upstream?.day],[r(`Parameters
参数`),i?.upstream?.had_params&&r(`Given by the upstream run. Only a retry keeps them.
由上游运行传入，只有重试才会保留。`)],[r(`Make-up run
补跑运行`),i?.healed_by&&t("span",{class:"spaced",children:[t(ne,{id:i.healed_by}),t(sa,{fire:i})]})]]}),t(Q,{of:s,children:l=>t(Fn,{why:l,job:e})}),i?.until&&t(kf,{fire:i}),t("div",{class:"actions",children:i&&so([i]).map(l=>t(F,{primary:!0,action:l},l.verb))})]})}function Nr(){let[e,n]=w("open").split("@");return!e||!n||!/^\d{4}-/.test(n)||!nt(n,0)?null:t(xo,{title:r(`A due time of {job}
{job} 的一次计划`,{job:G(e)}),wide:!0,onClose:()=>U($({open:null})),children:t(xf,{job:e,at:n},w("open"))})}var Uc=26,Tf=4,Cf=["25","50","200"],Or=e=>`${e.due??""} ${e.run_id??""}`,la=(e,n,o)=>n.run_id&&n.cells?Le(n.run_id,{task:o}):$({open:Lr(e,n.due)}),ao=e=>E(e.for??e.due),Dn=e=>e.ended_at??e.state==="running"?Tn(e,be()):0,aa=(e,n)=>Ne(e.durations?.[n]??"")||0;function _f(e){let n=e.flatMap(o=>o.state==="succeeded"?Dn(o):[]).sort((o,s)=>o-s);return n[n.length>>1]??0}function ia(e,n){let{state:o,reason:s,cause:a,count:i}=n;return[...[en(ao(n),ee(e)),j(o||"undecided"),s&&Ro(s),i>1&&`×${i}`],Dn(n)>0&&Y(Dn(n)),a&&Pi(a,e)].filter(Boolean).join(" · ")}function Sf(e,n,o){if(n.state==="skipped")return ia(e,n);let s=aa(n,o);return[en(ao(n),ee(e)),j(n.cells?.[o]??""),s>0&&Y(s)].filter(Boolean).join(" · ")}function Gc({state:e,to:n,label:o,stop:s,share:a=0}){let{tone:i,icon:l}=ze(e);return t("a",{class:`cell ${i}`,href:n,title:o,"aria-label":o,tabIndex:s?0:-1,"data-state":e,children:[t(ie,{name:l}),a>0&&t("span",{class:"took",style:{width:`${a*100}%`}})]})}function Pf({id:e,columns:n,task:o,row:s}){let a=Math.max(1,...n.map(l=>aa(l,s))),i=l=>{let c=l.state==="skipped"?ms(l.state,l.reason):l.cells?.[s],m=`${o}: ${Sf(e,l,s)}`;return c&&t(Gc,{state:c,to:la(e,l,o),label:m,share:aa(l,s)/a})};return t("tr",{children:[t("th",{scope:"row",title:o,children:o}),n.map(l=>t("td",{children:i(l)},Or(l)))]})}function Rf({id:e,grid:{tasks:n,columns:o}}){let s=o.toReversed(),a=X(null);fe(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=Oo(a,n.length,Uc),c=Math.max(1,...s.map(Dn)),m=ee(e),d=y=>y>0&&t("tr",{"aria-hidden":!0,style:{height:`${y*Uc}px`}}),u=s.map(ao),f=(Math.max(...u)-Math.min(...u))/s.length,[h,b]=f>5*36e5?[5,10]:f>15e3?[11,16]:[11,19];return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":r(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?Y(c):r(`Duration
耗时`)}),s.map(y=>t("td",{title:ia(e,y),children:t("span",{class:ze(y.state).tone,style:{height:`${Dn(y)/c*100}%`}})},Or(y)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:r(`Due
计划时间`)}),s.map((y,x)=>t("td",{children:x%Tf===0&&t("span",{children:Be(ao(y),m).slice(h,b)})},x))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:r(`Outcome
结果`)}),s.map((y,x)=>t("th",{scope:"col",children:t(Gc,{state:ms(y.state,y.reason),to:la(e,y),label:ia(e,y),stop:x===s.length-1})},Or(y)))]})]}),t("tbody",{children:[d(i),n.slice(i,l).map((y,x)=>t(Pf,{id:e,columns:s,task:y,row:i+x},y)),d(n.length-l)]})]})})}var Kc={factor:1.5,by:1e3};function Af(e,n){let o=s=>{let a=Dn(s);return a?t("span",{class:"spaced",children:[t(rt,{run:s}),n>0&&a>n*Kc.factor&&a>n+Kc.by&&t("small",{class:"warn-text",children:r(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/n*10)/10})})]}):t(Te,{})};return[{title:r(`Due
计划时间`),width:Ce,cell:s=>t("a",{href:la(e,s),children:t(R,{at:ao(s),job:e})})},{title:r(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(Ao,{state:s.state,reason:s.reason}),s.count>1&&`×${O(s.count)}`]})},{title:r(`Duration
耗时`),width:170,cell:o},{title:r(`Cause
原因`),cell:s=>t(It,{of:["failed","cancelled","healed"].includes(s.state)?{failure:s.cause}:s,job:e})}]}function Qc({id:e}){let n=Math.min(Pe("runs")||50,1e3),o={on:["run","fire","job"],job:e},s=S(te(e,"/grid",{runs:n}),o),a=S(te(e,"/why",{lang:ae.value}),{...o,every:5e3}).data,i=_f(s.data?.columns??[]),l=t(g,{children:[i>0&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:Y(i)})}),t(Ge,{label:r(`Due times
计划时间`),value:String(n),options:Cf.map(c=>[c,c]),onChange:c=>U($({runs:c}))})]});return t(g,{children:[t(we,{of:s.data}),t(A,{title:r(`Recent due times
最近的计划时间`),actions:l,children:t(Q,{of:s,children:c=>c.columns.length===0?t(z,{children:c.incomplete?r(`No runs of this job are stored.
没有保存该作业的任何运行。`):r(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(Rf,{id:e,grid:c})})}),!!s.data?.columns.length&&t(J,{label:r(`Due times
计划时间`),columns:Af(e,i),rows:s.data.columns,keyOf:Or,empty:""}),a&&t(A,{title:r(`Current status
当前情况`),children:t(Fn,{why:a,job:e})}),t(Nr,{})]})}p();p();p();p();var In={width:176,height:44},jr={x:56,y:14},$r=16,Lf=2e4;function ca(e){let n=new Map(e.map(({name:o},s)=>[o,s]));return e.map(({depends_on:o=[]})=>[...new Set(o)].flatMap(s=>n.get(s)??[]))}function ma(e){let n=e.map(()=>0),o=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=o.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])n[l]=Math.max(n[l]??0,(n[i]??0)+1),(o[l]=(o[l]??0)-1)===0&&a.push(l);return n}function Nf(e){for(let o of e)o.y=o.sources.reduce((s,a)=>s+a.y,0)/(o.sources.length||1);e.sort((o,s)=>o.y-s.y);let n=[];e.forEach((o,s)=>{let a={first:s,count:1,top:o.y-o.height/2,height:o.height};for(let i;(i=n.at(-1))&&i.top+i.height>a.top;n.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}n.push(a)});for(let o of n){let s=o.top;for(let a of e.slice(o.first,o.first+o.count))a.y=s+a.height/2,s+=a.height}}function da(e,n=[]){let o=ca(e),s=ma(o),a=[],i=[];s.forEach((y,x)=>i[y]=Math.max(i[y]??In.width,n[x]??0));let l=[$r];for(let y of i)l.push((l.at(-1)??0)+y+jr.x);let c=(y,x,k)=>{let N={x:l[y]??0,y:0,width:i[y]??0,height:x,sources:k};return(a[y]??=[]).push(N),N},m=s.map(y=>c(y,In.height+jr.y,[])),d=0,u=o.flatMap((y,x)=>y.map(k=>{let[N=0,B=0]=[s[k],s[x]],q=[],ce=m.slice(k,k+1);if(d+B-N<=Lf)for(let ke=N+1;ke<B;ke++,d++)q.push(...ce=[c(ke,jr.y,ce)]);return m[x]?.sources.push(...ce),{from:k,to:x,through:q}}));a.forEach(Nf);let f=a.flat(),h=f.reduce((y,x)=>Math.min(y,x.y-x.height/2),0)-$r;for(let y of f)y.y-=h;let b=f.reduce((y,x)=>Math.max(y,x.y+x.height/2),0)+$r;return{places:m,edges:u,width:(l.at(-1)??0)-jr.x+$r,height:b}}var Xc=300,Zc=100,ua=e=>e.replace(/\d+/g,"*");function Yc(e){let n=ca(e),o=ma(n),s=Math.ceil((o.reduce((c,m)=>Math.max(c,m),0)+1)/Zc),a=e.map(({name:c},m)=>`${o[m]??0} ${ua(c)}`),i=new Set(a).size<=Zc?a:o.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let d=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,d),d.members.push(m),d.stems.add(ua(e[m]?.name??""));for(let u of n[m]??[])i[u]!==c&&d.before.add(i[u]??"")}),[...l].map(([c,{members:m,stems:d,before:u}])=>{let f=e[m[0]??0]?.name??"",h=m.length===1?f:d.size===1?ua(f):`${f}, …`;return{name:c,label:h,members:m,depends_on:[...u]}})}p();p();p();function Of(e,n,o){let s=a=>{if(!a.ctrlKey&&!a.metaKey)return;a.preventDefault();let i=a.deltaY*(a.deltaMode===WheelEvent.DOM_DELTA_PIXEL?1:16);n(1.008**-Math.min(Math.max(i,-30),30),{x:a.clientX,y:a.clientY})};e.addEventListener("wheel",s,{passive:!1,signal:o})}function jf(e,n,o){let s=0,a=i=>{let[l,c]=i.touches,m=l&&c?Math.hypot(l.clientX-c.clientX,l.clientY-c.clientY):0;l&&c&&i.cancelable&&i.preventDefault(),l&&c&&i.type==="touchmove"&&s>0&&m>0&&n(m/s,{x:(l.clientX+c.clientX)/2,y:(l.clientY+c.clientY)/2}),s=m};e.addEventListener("touchstart",a,{passive:!1,signal:o}),e.addEventListener("touchmove",a,{passive:!1,signal:o})}function $f(e,n){let o,s=!1,a=c=>{let m=c.target===e&&(c.offsetX>=e.clientWidth||c.offsetY>=e.clientHeight);s=!1,!(c.button!==0||m)&&(o={x:c.clientX,y:c.clientY,left:e.scrollLeft,top:e.scrollTop})},i=c=>{if(c.buttons!==1&&(o=void 0),!o)return;let[m,d]=[c.clientX-o.x,c.clientY-o.y];s||=Math.hypot(m,d)>4,s&&e.scrollTo(o.left-m,o.top-d)},l=c=>{let m=c.detail===0;!s||m||(c.preventDefault(),c.stopPropagation())};e.addEventListener("mousedown",a,{signal:n}),e.addEventListener("click",l,{capture:!0,signal:n}),e.addEventListener("dragstart",c=>c.preventDefault(),{signal:n}),addEventListener("mousemove",i,{signal:n}),addEventListener("mouseup",()=>o=void 0,{signal:n})}function em(e,n){let o=new AbortController;return Of(e,n,o.signal),jf(e,n,o.signal),$f(e,o.signal),()=>o.abort()}var tm=2,Ef=.25,Ff=.6,Df=200,nm=e=>({x:e.clientWidth/2,y:e.clientHeight/2}),om=(e,{width:n,height:o})=>Math.min((e.offsetWidth-2)/n,(e.offsetHeight-2)/o,1),If=(e,{width:n,height:o},s)=>({x:Math.max(e.clientWidth-n*s,0)/2,y:Math.max(e.clientHeight-o*s,0)/2});function Mf(e,n,o,s,a){let{left:i,top:l}=e.getBoundingClientRect(),c=a?{x:a.x-i,y:a.y-l}:nm(e),m=If(e,n,o),d={x:(e.scrollLeft+c.x-m.x)/o,y:(e.scrollTop+c.y-m.y)/o},u=Math.min(om(e,n),Ef);return{scale:Math.min(Math.max(o*s,u),tm),at:d,on:c}}function Jf(){let e=Number(w("zoom"));return e>=1e-4&&e<=tm?e:1}function rm(e,n){let[o,s]=C(()=>({scale:Jf()})),{scale:a}=o,i=X(a);fe(()=>{let{scale:c,at:m,on:d}=o;i.current=c,m&&d&&e.current?.scrollTo(m.x*c-d.x,m.y*c-d.y),e.current?.dispatchEvent(new Event("scroll"))},[e,o]),de(()=>{let c=setTimeout(()=>Re({zoom:a===1?null:Number(a.toPrecision(4))}),Df);return()=>clearTimeout(c)},[a]);let l=he(()=>{let c=m=>{e.current&&s(m(e.current,i.current))};return{zoom:(m,d)=>c((u,f)=>Mf(u,n,f,m,d)),fit:()=>c(m=>({scale:om(m,n)})),show:({x:m,y:d,width:u},f)=>c((h,b)=>({scale:f&&b<Ff?1:b,at:{x:m+u/2,y:d},on:nm(h)}))}},[e,n]);return fe(()=>e.current?em(e.current,l.zoom):void 0,[e,l]),{scale:a,...l}}p();var Mn=400,Er=600,sm=800,Bf=.2,qf=5,Fr=(e,n,o=n)=>o.x+o.width>=e.x&&n.x<=e.x+e.width&&Math.max(n.y,o.y)>=e.y&&Math.min(n.y,o.y)<=e.y+e.height;function zf(e,n,o){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...n,o]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===o?"m-6 -4l6 4l-6 4":`H${s}`}return i}function Wf(e,{edges:n,places:o}){let[s,a]=[[],[]],i=n.length<Er?Er:Er/10;for(let{from:l,to:c,through:m}of n){let[d,u]=[o[l],o[c]];if(!d||!u||!Fr(e,d,u))continue;let[f,h]=Fr(e,d)&&Fr(e,u)?[s,Er*2]:[a,i];f.length<h&&f.push(zf(d,m,u))}return[...s,...a].join("")}function Hf({vertices:e,scale:n}){let o={idle:"",good:"",warn:"",busy:"",bad:""};for(let[{x:s,y:a,width:i},{state:l="",unmatched:c}]of e){let{tone:m}=ze(c?"":l),d=l==="failed"||l==="running"?qf/n:0,u=Math.max(In.height,d);o[m]+=`M${s} ${a-u/2}h${Math.max(i,d)}v${u}H${s}z`}return t(g,{children:Object.entries(o).map(([s,a])=>t("path",{class:`marks ${s}`,d:a},s))})}function Vf({place:e,of:n,to:o,current:s}){let{name:a,state:i,detail:l,note:c,group:m,unmatched:d}=n,{tone:u,icon:f}=ze(i??""),h={left:`${e.x}px`,top:`${e.y-In.height/2}px`,width:`${e.width}px`,height:`${In.height}px`};return t("a",{href:o,class:`vertex ${u} ${m?"group":""} ${d?"unmatched":""}`,style:h,title:c?`${a}: ${c}`:a,"data-state":i,"aria-current":s||void 0,children:[t(ie,{name:f}),t("strong",{children:a}),t("small",{children:[i&&j(i),l].filter(Boolean).join(" · ")})]})}function am({scroller:e,camera:{scale:n,zoom:o},layout:s,boxes:a,linkAt:i,current:l}){let c=Cn(e),[m,d]=C(0),[u,f]=C(0),h=({currentTarget:N})=>{d(N.scrollLeft-N.scrollLeft%Mn),f(N.scrollTop-N.scrollTop%Mn)},b={x:m-Mn,y:u-Mn,width:c.width+3*Mn,height:c.height+3*Mn},y={x:b.x/n,y:b.y/n,width:b.width/n,height:b.height/n},x=s.places.flatMap((N,B)=>a[B]&&Fr(y,N)?[[N,a[B],B]]:[]),k=x.length>sm||n<Bf;return t("div",{class:"graph",ref:e,style:{height:`${s.height+20}px`},tabIndex:0,role:"group","aria-label":r(`Graph
依赖图`),onScroll:h,children:t("div",{class:k?"miniature":void 0,style:{width:`${s.width*n}px`,height:`${s.height*n}px`},onClick:k?N=>o(1/n,{x:N.clientX,y:N.clientY}):void 0,children:[t("svg",{"aria-hidden":!0,width:b.width,height:b.height,viewBox:`${y.x} ${y.y} ${y.width} ${y.height}`,style:{left:`${b.x}px`,top:`${b.y}px`},children:[x.length<=sm&&t("path",{d:Wf(y,s)}),k&&t(Hf,{vertices:x,scale:n})]}),t("div",{style:{transform:`scale(${n})`},children:!k&&x.map(([N,B,q])=>t(Vf,{place:N,of:B,to:i(q),current:q===l},q))})]})})}var im=1.4,Uf=["running","pending","waiting","failed"];function Kf(e,{places:n}){let o=Uf.find(s=>e.some(a=>a.state===s));return o?n.filter((s,a)=>e[a]?.state===o).sort((s,a)=>s.x-a.x)[0]:n[0]}function Gf(e,n,o){let s=w("run"),a=X(void 0);fe(()=>{let l=new AbortController;for(let c of["pointerdown","pointermove","wheel","focusin"])e.current?.addEventListener(c,()=>a.current=s,{passive:!0,signal:l.signal});return()=>l.abort()},[e,s]);let i=X(void 0);fe(()=>{let l=i.current!==n;i.current=n,o&&(l||a.current!==s)&&n(o)},[n,o,s])}function Qf({camera:{scale:e,zoom:n,fit:o}}){return t("div",{class:"choice",role:"group","aria-label":r(`Zoom
缩放`),children:[t("button",{"data-key":"-","aria-label":r(`Zoom out
缩小`),title:`${r(`Zoom out
缩小`)} (-)`,onClick:()=>n(1/im),children:t(ie,{name:"dash"})}),t("button",{class:"scale","data-key":"1",title:`${r(`Actual size
实际大小`)} (1)`,onClick:()=>n(1/e),children:[Math.max(Math.round(e*100),1),"%"]}),t("button",{"data-key":"+","aria-label":r(`Zoom in
放大`),title:`${r(`Zoom in
放大`)} (+)`,onClick:()=>n(im),children:t(ie,{name:"plus"})}),t("button",{"data-key":"0",title:`${r(`Show the whole graph
显示整个依赖图`)} (0)`,onClick:o,children:r(`Fit
适应窗口`)})]})}function pa({layout:e,boxes:n,linkAt:o,found:s,current:a}){let i=X(null),l=X(null),c=rm(l,e),{show:m}=c,d=e.places[s??-1];return Gf(i,m,d?void 0:Kf(n,e)),fe(()=>d&&m(d,!0),[m,d]),t("div",{class:"explorer",ref:i,children:[t(Qf,{camera:c}),t(am,{scroller:l,camera:c,layout:e,boxes:n,linkAt:o,current:s??a})]})}p();V(["off","已关闭"]);var fa=e=>Pe("match")%Math.max(e,1);function lm({matches:e,found:n}){let o=fa(e),s=a=>Re({match:(o+a+e)%e||null});return t("div",{class:"graph-search",role:"search","aria-label":r(`Find a task
查找任务`),children:[t("input",{type:"search",name:"find","data-key":"/","aria-label":r(`Find a task
查找任务`),placeholder:r(`Find a task
查找任务`),spellcheck:!1,autocomplete:"off",value:w("find"),onInput:a=>Re({find:a.currentTarget.value,match:null}),onKeyDown:a=>a.key==="Enter"&&!a.isComposing&&n&&s(a.shiftKey?-1:1)}),t("span",{class:"clip",role:"status",children:n?t("a",{href:n.link,title:n.name,children:[O(o+1)," / ",O(e),": ",n.name]}):w("find").trim()&&r(`Matches: {count}
匹配项：{count}`,{count:e})}),n&&e>1&&t("div",{class:"choice",children:[t("button",{"aria-label":r(`Previous match
上一个匹配项`),title:r(`Previous match
上一个匹配项`),onClick:()=>s(-1),children:t(ie,{name:"left"})}),t("button",{"aria-label":r(`Next match
下一个匹配项`),title:r(`Next match
下一个匹配项`),onClick:()=>s(1),children:t(ie,{name:"right"})})]})]})}p();var cm=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function Lt(e="skipped"){return cm.indexOf(cm.includes(e)?e:"running")}var mm=e=>[...e].sort((n,o)=>Lt(n.state)-Lt(o.state));function Zf(e){let n=mm(e)[0]?.state;return n?{state:n,detail:`${O(e.filter(o=>o.state===n).length)} / ${O(e.length)}`}:{detail:r(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var Xf=48;function dm(e){let n=document.createElement("canvas").getContext("2d");if(!n)return[];let{fontSize:o,fontFamily:s}=getComputedStyle(document.body);return n.font=`600 ${o} ${s}`,e.map(a=>Math.ceil(n.measureText(a).width)+Xf)}function um({tasks:e,linkOf:n}){return t(J,{label:r(`Tasks
任务`),tall:!0,columns:[{title:r(`Task
任务`),text:({name:o})=>o,cell:o=>t("a",{href:n(o),children:o.name})},{title:r(`State
状态`),width:160,cell:({state:o})=>o&&t(L,{state:o})},{title:r(`Depends on
依赖`),cell:({depends_on:o=[]})=>o.slice(0,20).join(", ")+(o.length>20?", …":"")}],rows:mm(e),keyOf:({name:o})=>o,empty:r(`No task matches the search.
没有匹配的任务。`)})}function Yf(e,n){return w("graph")==="table"?"table":e&&!n&&w("graph")!=="all"?"groups":"all"}function eh({form:e,large:n}){let o=[...n?[["groups",r(`Groups
分组`)]]:[],["all",r(`All tasks
全部任务`)],["table",r(`Table
表格`)]],s=a=>U($({graph:a,group:null,zoom:null,...a==="groups"&&{find:null}}));return t(Ge,{label:r(`Graph
依赖图`),value:e,options:o,onChange:s})}function th({tasks:e,shape:n,linkOf:o}){let{groups:s,layout:a}=he(()=>{let d=Yc(e);return{groups:d,layout:da(d,dm(d.map(({label:u})=>u)))}},[n]),i=d=>d?.members.flatMap(u=>e[u]??[])??[],l=s.map(d=>{let u=i(d);return u[0]&&u.length===1?u[0]:{name:d.label,...Zf(u),group:!0}}),c=d=>{let[u,f]=i(s[d]);return u&&!f?o(u):$({group:s[d]?.name})},m=s.findIndex(({name:d})=>d===w("group"));return t(g,{children:[t(pa,{layout:a,boxes:l,linkAt:c,current:m}),m>=0&&t(um,{tasks:i(s[m]),linkOf:o},m)]})}function nh({tasks:e,shape:n,linkOf:o,current:s,words:a,found:i}){let l=he(()=>da(e,dm(e.map(({name:c})=>c))),[n]);return t(pa,{layout:l,boxes:e.map(c=>Vn(c.name,a)?c:{...c,unmatched:!0}),linkAt:c=>o(e[c]??{name:""}),found:i&&e.indexOf(i),current:e.findIndex(({name:c})=>c===s)})}function Dr(e){let{tasks:n,linkOf:o}=e,s=_o(w("find")),a=n.length>Xc,i=Yf(a,s.length>0),l=n.filter(({name:m})=>Vn(m,s)),c=i==="all"&&s.length>0?l[fa(l.length)]:void 0;return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t(lm,{matches:l.length,found:c&&{name:c.name,link:o(c)}}),t("span",{class:"muted",children:r(`{n} task|{n} tasks
{n} 个任务`,{n:n.length})}),t(eh,{form:i,large:a})]}),i==="table"&&t(um,{tasks:l,linkOf:o}),i==="groups"&&t(th,{...e}),i==="all"&&t(nh,{...e,words:s,found:c})]})}function oh({items:e,state:n,running:o,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:n==="running"?s:void 0;if(!(o>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function ha(e){let{name:n,depends_on:o,state:s,reason:a,shards:i,done:l,duration:c}=e,m=oh(e),d=e.items?.find(f=>f.wait)?.waiting_cause;if(m)return{name:n,depends_on:o,state:"waiting",detail:j(m),note:d&&No(d)};if(s==="skipped")return{name:n,depends_on:o,state:s,detail:a,note:a};if(e.marked_done)return{name:n,depends_on:o,state:s,detail:r(`Marked as done
标记为完成`)};let u=c&&Y(Ne(c));return{name:n,depends_on:o,state:s,detail:i>1?`${O(l)} / ${O(i)}`:u}}function pm({id:e,job:n}){let{namespace:o,name:s}=_e(e),a=P("/v1/runs",{namespace:o,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=S(n?a:null,{on:["run"],job:e}).data?.items??[],l=w("run")||i[0]?.id,c=S(l?ge(l,"",{brief:!0}):null,y=>({on:["run"],run:l,every:y?.state==="running"?700:void 0})),m=c.data,d=m?.tasks?.map(ha),u=new Map(d?.map(y=>[y.name,y])),f=w("run")&&m?m.version:n?.version,h=f===m?.version?d:n?.spec?.tasks.map(({name:y,depends_on:x,driver:k})=>({...u.get(y)??{name:y,detail:k},depends_on:x}));if(!h)return t(z,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let b=i.length>0&&t(g,{children:[m&&m.version!==n?.version&&t("span",{class:"muted",children:r(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(ne,{id:m?.id}),t("select",{"aria-label":r(`Run
运行`),value:w("run"),onChange:y=>U($({run:y.currentTarget.value})),children:[t("option",{value:"",children:r(`Latest run
最近一次运行`)}),i.map(y=>t("option",{value:y.id,children:[en(E(tn(y)),ee(e))," · ",j(Po(y))]},y.id))]})]});return t(A,{title:r(`Tasks
任务`),actions:b,children:[t(le,{of:c}),t(Dr,{tasks:h,shape:`${f??0} ${h.length}`,linkOf:y=>m&&u.has(y.name)?Le(m.id,{task:y.name}):Me(e,"source")})]})}p();function rh({id:e,block:n}){let o={expr:n.cron,tz:n.timezone},[s,a]=e.split("/"),i=P("/v1/cron",{...o,namespace:s,job:a,n:1,lang:ae.value}),l=S(n.cron?i:null).data?.words,c=u=>u&&t(R,{at:u,job:e}),m=n.blackout?.map(({cron:u,duration:f,from:h,to:b},y)=>t("div",{children:u?r(`{cron} for {duration}
{cron}，持续{duration}`,{cron:u,duration:St(f)}):[c(h)," – ",c(b)]},y)),d=n.cron&&t(g,{children:[l," ",t("a",{class:"mono",href:P("/ui/cron",{...o,job:e}),children:n.cron})]});return t(re,{rows:[[r(`Cron
Cron`),d],[r(`Every
间隔`),St(n.every)],[r(`First time
首次时间`),n.from],[r(`Only on
仅限日期`),n.only_on&&[n.only_on,n.otherwise&&`otherwise = ${n.otherwise}`].filter(Boolean).join(", ")],[r(`Specific times
单次时间`),n.at?.length],[r(`Time zone
时区`),n.timezone??"UTC"],[r(`Parameters
参数`),n.params&&t(ft,{of:n.params})],[r(`Jitter
随机延迟`),St(n.jitter)],[r(`Overlap
重叠策略`),n.overlap&&j(n.overlap)],[r(`Start deadline
启动期限`),St(n.start_deadline)],[r(`From
从`),c(n.not_before)],[r(`Until
至`),c(n.not_after)],[r(`Blackouts
禁止时段`),m]]})}function sh({id:e,shift:n}){let{kind:o,from:s,to:a,affected:i,times:l,timezone:c}=n,m={from:s,to:a,zone:as(c),date:Xt(Be(Date.parse(n.at),c).slice(0,10),{month:"long",day:"numeric"})},d=o==="gap"?l.length>0?r(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):r(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):l.length>0?r(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`):r(`A scheduled time occurs twice, and the job does not run for it.
有一个计划时间出现两次，作业不会为它运行。`);return t("li",{"data-shift":o,children:[t(L,{state:i?"late":"none",children:j(o)}),t("div",{children:[o==="gap"?r(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):r(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?d:r(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(u=>t(R,{at:u,job:e},u))})]})]})}function hm(e){let n=a=>e.reduce((i,l)=>i+(l[a]??0),0),[o,s]=[n("excluded"),n("blackout")-n("excluded")];return[r(`due {n} time|due {n} times
计划 {n} 次`,{n:n("count")}),s>0?r(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",o>0?r(`{n} excluded by the calendar
{n} 次被日历排除`,{n:o}):""].filter(Boolean)}var gm=e=>[Xt(e.date,{dateStyle:"full"}),...hm([e])].join(" · "),fm={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function ah({calendar:{days:e,changes:n},chosen:o,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,u)=>e.filter(({date:f})=>Number(f.slice(5,7))===u+1)),l=Array.from({length:7},(d,u)=>Xt(`2024-01-0${u+1}`,{weekday:"narrow"})),c=d=>{let u=o&&d.key in fm?e[e.indexOf(o)+(fm[d.key]??0)]:void 0;u&&(d.preventDefault(),Re({day:u.date}),d.currentTarget.querySelector(`[value="${u.date}"]`)?.focus())},m=(d,u)=>{let f=n.find(({date:y})=>y===d.date),h=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",f&&"shift"],b=gm(d)+(f?` · ${j(f.kind)}`:"");return t("button",{value:d.date,class:h.filter(Boolean).join(" "),style:u===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:b,"aria-label":b,"aria-pressed":d===o,"aria-current":d.date===s?"date":void 0,tabIndex:d===o?0:-1,onClick:()=>Re({day:d.date}),children:u+1},d.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((d,u)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&Xt(d[0].date,{month:"long"})}),l.map((f,h)=>t("small",{"aria-hidden":!0,children:f},h)),d.map(m)]},u))})}function ih({id:e,day:n}){let o=n.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:gm(n)}),t("span",{class:"spaced",children:[o.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(R,{at:s,job:e})," ",a&&j(i?"calendar":"blackout")]},s)),n.count>o.length&&r(`and {n} more
另有 {n} 项`,{n:n.count-o.length})]})]})}function lh({id:e}){let n=Be(vo.value,ee(e)).slice(0,10),o=Pe("year")||Number(n.slice(0,4)),s=ii.value==="job"?null:ee(),a=S(te(e,"/calendar",{year:o,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,u)=>t("a",{class:"button icon-button",href:$({year:o+d,day:null}),"aria-label":u,title:u,children:t(ie,{name:d<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:d})=>d===w("day"))??l.find(({date:d})=>d===n)??l[0],m=t(g,{children:[t("span",{class:"muted",children:[hm(l).join(" · ")," · ",r(`dates in {zone}
按 {zone} 日期`,{zone:as(a.data?.timezone??"")})]}),i(-1,r(`Previous year
上一年`)),i(1,r(`Next year
下一年`))]});return t(A,{title:o,actions:m,children:t(Q,{of:a,children:d=>t(g,{children:[c&&t(ih,{id:e,day:c}),t(ah,{calendar:d,chosen:c,today:n}),t("ul",{class:"legend card-foot","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",j("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(u=>u.excluded)?r(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):j("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",r(`clock change
时钟调整`)]}),t("li",{children:r(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(u=>t(sh,{id:e,shift:u},`${u.at} ${u.timezone}`))}),d.notes?.map(u=>t(T,{tone:"info",children:u},u))]})})})}function bm({id:e,job:n}){let o=n?.spec?.schedules??[];return n?o.length===0?t(z,{children:r(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(g,{children:[o.map((s,a)=>t("div",{class:"card padded",children:t(rh,{id:e,block:s})},a)),t(lh,{id:e})]}):t(z,{children:r(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}p();function ym({id:e}){let n=w("form")==="json"?"json":"hcl",o=S(te(e,"/source",{version:Pe("version")||null,form:n}),{on:["job"],job:e}),s=o.data,a=[["hcl",r(`Original source
应用时的原文`)],["json",r(`Effective settings
实际生效`)]];return t(A,{title:s?[r(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):r(`Source
源码`),actions:t(Ge,{label:r(`Source
源码`),value:n,options:a,onChange:i=>U($({form:i}))}),class:"source",children:t(Q,{of:o,children:({text:i,verified:l})=>t(g,{children:[!l&&t(T,{tone:"info",children:r(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(zt,{label:r(`Source
源码`),text:i})]})})})}p();p();var De=(e="")=>Ne(e)||0,Nt=({of:e})=>e?t(g,{children:Y(De(e))}):t(Te,{});function io({of:e}){if(!e?.before)return t(Te,{});let n=Math.round((De(e.usual)/De(e.before)-1)*100),o=`${n<0?"−":"+"}${Math.abs(n)}%`;return e.slowdown?t(L,{state:"slow",children:[r(`{duration} slower
变慢 {duration}`,{duration:Y(De(e.slowdown))})," ",t("span",{class:"trend-share",children:["(",o,")"]})]}):t("span",{class:"muted",children:o})}function Ir(){return t("small",{class:"muted",children:r(`The last successes of the period are compared with the first. A task is slower if it consistently takes 25% and one second more.
比较该时段内最后几次与最初几次成功的耗时。耗时持续增加至少 25% 且至少一秒的任务视为变慢。`)})}p();p();var lo=["succeeded","failed","cancelled"],cn=({from:e,to:n},o)=>(o-E(e))/(E(n)-E(e))*100;function ga(e,n){let[o,s,a]=[E(n.from),E(n.to),gn(e.timezone)];return s-o<=ri?`${Yt(o,a)} ${Be(o,a).slice(11,16)}`:s-o<2*si?Yt(o,a):`${Yt(o,a)} – ${Yt(s-1,a)}`}function Mr({job:e},{from:n,to:o}){return P("/ui/runs",{job:e.name,ns:e.namespace,from:n,to:o,state:lo.join(",")})}var ba=(e,n)=>e.days.find(({from:o})=>o===n.from)?.runs??0;function ya(e,n){let{median:o,longest:s}=n;return[ga(e,n),r(`{n} run|{n} runs
{n} 次运行`,{n:ba(e,n)}),...lo.map(a=>n[a]>0&&`${O(n[a])} ${j(a)}`),o&&r(`median {duration}
中位数 {duration}`,{duration:Y(De(o))}),s&&r(`longest {duration}
最长 {duration}`,{duration:Y(De(s))})].filter(Boolean).join(" · ")}function wm(e){let n=o=>Math.max(0,...e.map(s=>De(s[o])));return Math.min(n("longest"),2*n("median")||1/0)||1}function ch(e,{from:n,to:o}){let s=cn(e,E(n));return{left:`${s}%`,width:`${cn(e,E(o))-s}%`}}var vm=(e,n)=>`${Math.min(De(e)/n,1)*100}%`;function mh({period:e,ceiling:n}){return t(g,{children:[t("span",{class:"trend-durations",children:[e.longest&&t("span",{class:"trend-longest",style:{height:vm(e.longest,n)}}),e.median&&t("span",{class:"trend-median",style:{height:vm(e.median,n)}})]}),t("span",{class:"trend-results",children:lo.map(o=>e[o]>0&&t("span",{class:ze(o).tone,style:{flexGrow:e[o]}},o))})]})}function dh({trend:e}){let n=gn(e.timezone),o=Fi(E(e.from),E(e.to),n,innerWidth<760?3:9);return t("div",{class:"trend-times","aria-hidden":!0,children:o.filter(({time:s})=>cn(e,s)<90).map(({time:s,unit:a})=>t("span",{style:{left:`${cn(e,s)}%`},children:a==="minute"?Be(s,n).slice(11,16):Yt(s,n)},s))})}function uh(){return t("ul",{class:"legend","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch trend-median"})," ",r(`Median of successes
成功耗时中位数`)]}),t("li",{children:[t("span",{class:"swatch trend-longest"})," ",r(`Longest
最长耗时`)]}),lo.map(e=>t("li",{children:[t("span",{class:`swatch trend-result ${ze(e).tone}`})," ",j(e)]},e))]})}function wa({trend:e,periods:n,label:o}){let[s,a]=C(),i=n.find(({from:m})=>m===s)??n.at(-1),l=wm(n),c=m=>{let d=[...m.currentTarget.querySelectorAll("a")],u=d.findIndex(b=>b===m.target),h={ArrowLeft:u-1,ArrowRight:u+1,Home:0,End:d.length-1}[m.key];h===void 0||m.altKey||(m.preventDefault(),d[h]?.focus())};return t("div",{class:"trend-chart",children:[t("div",{class:"trend-scale","aria-hidden":!0,children:[t("span",{children:Y(l)}),t("span",{children:Y(l/2)}),t("span",{children:"0"})]}),t("div",{class:"trend-plot",role:"group","aria-label":o,onKeyDown:c,children:n.map(m=>t("a",{href:Mr(e,m),style:ch(e,m),"aria-label":ya(e,m),tabIndex:m===i?0:-1,onFocus:()=>a(m.from),onPointerEnter:()=>a(m.from),children:t(mh,{period:m,ceiling:l})},m.from))}),t(dh,{trend:e}),t("div",{class:"trend-foot",children:[t("span",{class:"trend-readout",children:i&&ya(e,i)}),t(uh,{})]})]})}function km({trend:e,periods:n}){let o=Math.max(1,...n.map(({median:a})=>De(a))),s=(a,i,l)=>{let c=cn(e,E(a.from));return`M${c} ${i}v${-l}h${(cn(e,E(a.to))-c)*.8}v${l}z`};return t("svg",{class:"trend-small",viewBox:"0 0 100 24",preserveAspectRatio:"none","aria-hidden":"true",children:[t("path",{d:n.map(a=>s(a,20,De(a.median)/o*20)).join("")}),t("path",{class:"bad",d:n.map(a=>a.failed>0?s(a,24,3):"").join("")})]})}p();function xm({trend:e,periods:n,label:o}){let s=[{title:r(`Period
时间范围`),width:220,cell:a=>ga(e,a)},{title:r(`Runs
运行`),cell:a=>t("a",{href:Mr(e,a),children:O(ba(e,a))})},{title:r(`Median of successes
成功耗时中位数`),cell:({median:a})=>t(Nt,{of:a})},{title:r(`Longest
最长耗时`),show:"minor",cell:({longest:a})=>t(Nt,{of:a})},{title:r(`Successes
成功次数`),show:"minor",cell:({succeeded:a})=>O(a)},{title:r(`Failures
失败`),cell:({failed:a})=>O(a)},{title:r(`Cancellations
取消次数`),show:"minor",cell:({cancelled:a})=>O(a)}];return t(J,{label:o,columns:s,rows:n.toReversed(),keyOf:({from:a})=>a??"",empty:""})}p();V(["1 year","1 年"],["24 hours","24 小时"],["30 days","30 天"],["7 days","7 天"],["90 days","90 天"]);var Tm={name:"30d",title:"30 days",step:"day"},Cm=[{name:"1d",title:"24 hours",step:"hour"},{name:"7d",title:"7 days",step:"day"},Tm,{name:"90d",title:"90 days",step:"day"},{name:"365d",title:"1 year",step:"week"}],_m=()=>Cm.find(({name:e})=>e===w("range"))??Tm;function Jr(e){let{name:n,step:o}=_m();return{from:`-${n}`,step:o,tz:e}}function Br(){return t(Ge,{label:r(`Period
时间范围`),value:_m().name,options:Cm.map(({name:e,title:n})=>[e,r(n)]),onChange:e=>U($({range:e,row:null}))})}function Sm(e,n,o){let s=te(e,"/trend",{...Jr(ee(e)),task:o});return S(n?s:null,{on:["run"],job:e,every:5*To})}function ph({id:e,trend:n}){let o=w("task"),s=!!o&&!!n.more_tasks&&!n.tasks.some(({name:u})=>u===o),a=Sm(e,s,o).data,i=s&&a||n,l=o?i.tasks.find(({name:u})=>u===o):i,c=o?r(`Task {task}
任务 {task}`,{task:o}):r(`Whole job
整个作业`),m=w("view")==="table"?xm:wa,d=t(g,{children:[o&&t("a",{href:$({task:null}),children:r(`Show the whole job
显示整个作业`)}),l?.change&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:Y(De(l.change.usual))})}),l?.change?.slowdown&&t(io,{of:l.change}),t(Ge,{label:r(`Show as
显示方式`),value:m===wa?"":"table",options:[["",r(`Chart
图表`)],["table",r(`Table
表格`)]],onChange:u=>U($({view:u}))})]});return t(A,{title:c,actions:d,class:"trend",children:l?.days.length?t(m,{trend:i,periods:l.days,label:r(`Durations and results
耗时与结果`)}):t(z,{children:o?r(`This task has not run in this period.
该任务在此时段内没有运行。`):r(`No run has ended in this period.
此时段内没有已结束的运行。`)})})}function fh({trend:e}){let n=(a,i,l)=>De(l.change?.[a])-De(i.change?.[a]),o=e.tasks.toSorted((a,i)=>n("slowdown",a,i)||n("usual",a,i)),s=[{title:r(`Task
任务`),cell:({name:a})=>t("a",{href:$({task:a}),title:a,children:a})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:a})=>t(io,{of:a})},{title:r(`Trend
趋势`),share:22,cell:({days:a})=>t(km,{trend:e,periods:a})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:a})=>t(Nt,{of:a?.before})},{title:r(`Usually
通常耗时`),width:100,cell:({change:a})=>t(Nt,{of:a?.usual})},{title:r(`Failures
失败`),width:90,show:"minor",cell:({days:a})=>O(a.reduce((i,{failed:l})=>i+l,0))}];return t(A,{title:r(`Tasks
任务`),actions:t(Ir,{}),class:"trend-tasks",children:[t(J,{label:r(`Tasks
任务`),columns:s,rows:o,keyOf:({name:a})=>a,isCurrent:({name:a})=>a===w("task"),empty:""}),e.more_tasks&&t(T,{tone:"info",children:r(`Only {n} of the tasks are listed. Slower tasks are listed first.
仅列出 {n} 个任务，变慢的任务排在最前。`,{n:o.length})})]})}function Pm({id:e}){let n=Sm(e,!0);return t(g,{children:[t("div",{class:"filters",children:t(Br,{})}),t(we,{of:n.data}),t(Q,{of:n,children:o=>t(g,{children:[t(ph,{id:e,trend:o}),o.tasks.length>0&&t(fh,{trend:o})]})})]})}p();p();function hh({of:{changed:e,changes:n}}){return e?t(g,{children:[t("p",{children:r(`This version is applied again as a new version. Your job file is not changed.
该版本将作为新版本再次应用。您的作业文件不会改变。`)}),n.length>0&&t(an,{changes:n})]}):t(T,{tone:"info",children:r(`The job already has these settings, so a rollback changes nothing.
作业已经是这些设置，回滚不会带来任何更改。`)})}var Rm=(e,n)=>({verb:r(`Roll back to version {version}
回滚到版本 {version}`,{version:String(n)}),icon:"retry",body:t(mi,{dryRun:te(e,"/rollback",{dry_run:!0}),body:{version:n},children:o=>t(hh,{of:o})}),targets:[{name:G(e),requires:vn(e,"apply"),perform:async()=>{let{changed:o}=await I("POST",te(e,"/rollback"),{version:n});if(!o)throw new xe(r(`Nothing was changed, and no version was created.
没有任何更改，也没有创建新版本。`))}}]});p();function Am(e){let n=[],[o,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&n.push({changed:!1}),[o,s,a]=[Number(l[1]),Number(l[2]),n.length];else{if(a<0)continue;i.startsWith("-")?n.push({left:{line:o++,text:c},changed:!0}):i.startsWith("+")?(n[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=n.push({left:{line:o++,text:c},right:{line:s++,text:c},changed:!1}))}}return n}var va=2e3;function Lm({side:e,change:n}){return t(g,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?n:"absent",children:e?.text})]})}function gh({diff:e}){let n=Am(e.unified);if(n.length+e.changes.length===0)return t(z,{children:r(`These versions are identical.
两个版本相同。`)});let o=({version:s})=>t(g,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:r(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(g,{children:[t("table",{class:"diff","aria-label":r(`Source
源码`),children:[t("thead",{children:t("tr",{children:[o(e.from),o(e.to)]})}),t("tbody",{children:n.slice(0,va).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(Lm,{side:s,change:i?"removed":""}),t(Lm,{side:a,change:i?"added":""})]},l))})]}),n.length>va&&t(z,{children:r(`and {n} more
另有 {n} 项`,{n:n.length-va})}),!e.verified&&t(T,{tone:"info",children:r(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(an,{changes:e.changes})]})}function bh({id:e,versions:n,deleted:o}){let[s=0]=n,a=Pe("to")||s,i=Pe("from")||(n.find(d=>d<a)??a),l=S(te(e,"/diff",{from:i,to:a})),c=(d,u,f)=>t("select",{name:d,"aria-label":u,value:f,onChange:h=>U($({from:i,to:a,[d]:h.currentTarget.value})),children:n.map(h=>t("option",{value:h,children:r(`Version {version}
版本 {version}`,{version:String(h)})},h))}),m=t(g,{children:[c("from",r(`From
从`),i),"→",c("to",r(`To
到`),a),[...new Set([i,a])].filter(d=>o||d!==s).map(d=>t(F,{action:Rm(e,d)},d))]});return t(A,{title:r(`Changes
变更`),actions:m,children:n.length===1?t(z,{children:r(`This job has only one version.
目前只有一个版本。`)}):t(Q,{of:l,children:d=>t(gh,{diff:d})})})}function yh({summary:e,rollback_of:n}){return[n&&r(`rollback to version {version}
回滚到版本 {version}`,{version:String(n)}),e].filter(Boolean).join(": ")}var wh=e=>[{title:r(`Version
版本`),width:160,cell:({version:n,deleted_at:o,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:$({to:n,from:null}),children:r(`Version {version}
版本 {version}`,{version:String(n)})}),o&&t("span",{title:je(s),children:t(L,{state:"deleted"})})]})},{title:r(`Applied
应用时间`),width:Ce,cell:n=>t(R,{at:n.created_at,job:e})},{title:r(`By
操作者`),cell:({by:n})=>n&&t(qs,{of:n})},{title:r(`What changed
变更内容`),cell:n=>t(M,{text:yh(n),job:e})},{title:r(`File
文件`),show:"minor",width:170,cell:({version:n,file:o})=>t("a",{href:Me(e,"source",{version:n}),title:o,children:o??r(`Source
源码`)})},{title:r(`Commit
提交`),show:"minor",width:160,cell:({commit:n})=>n&&t(M,{text:$s(n)})}];function Nm({id:e,job:n}){let o=S(te(e,"/versions"),{on:["job"],job:e});return t(Q,{of:o,children:({items:s})=>t(g,{children:[t(we,{of:o.data}),t(J,{label:r(`Versions
版本`),columns:wh(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(Pe("to")||s[0]?.version),empty:""}),t(bh,{id:e,versions:s.map(({version:a})=>a),deleted:!n})]})})}V(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Logs","日志"],["Schedule","计划"],["Source","源码"],["Trends","趋势"],["Versions","版本"]);var Om=[{name:"history",title:"History",View:Qc},{name:"trends",title:"Trends",View:Pm},{name:"graph",title:"Graph",View:pm},{name:"logs",title:"Logs",View:Fc},{name:"schedule",title:"Schedule",View:bm},{name:"backfills",title:"Backfills",View:Hc},{name:"versions",title:"Versions",View:Nm},{name:"source",title:"Source",View:ym}];function vh({id:e,job:n}){let o=l=>l&&t("span",{class:"spaced",children:l.map(c=>t(xn,{id:c.includes("/")?c:`${n.namespace}/${c}`},c))}),s=!n.paused&&!n.shadow&&n.next&&t(g,{children:[t(R,{at:n.next,job:e})," · ",t(kn,{at:n.next,job:e})]}),a=n.spec?.tasks.flatMap(({name:l,shards:c})=>typeof c?.max_failures=="number"?`${l}: ${c.max_failures}`:[]),i=n.paused&&t(g,{children:[t(R,{at:n.paused_at,job:e})," ",je(n.pause?.by)]});return t(re,{rows:[[r(`Schedule
计划`),(n.schedules.length>0||!(n.after??n.triggers))&&t(Ni,{job:{...n,after:[],triggers:[]}})],[r(`Triggers
触发器`),n.triggers?.map(Li).join(" · ")],[r(`Overlap applies per
重叠策略的分组参数`),n.spec?.overlap_by?.join(", ")],[r(`Limit of failed shards
失败分片上限`),a?.slice(0,10).join(", ")],[r(`Next
下次触发`),s],[n.next_delayed?.trigger==="repeat"?r(`Next repeat
下次循环`):r(`Delayed run
延迟运行`),n.next_delayed&&t("a",{href:Le(n.next_delayed.id),children:t(R,{at:n.next_delayed.not_before,job:e})})],[r(`Paused
暂停于`),i],[r(`Paused until
暂停至`),n.resumes_at&&t(R,{at:n.resumes_at,job:e})],[r(`Pause reason
暂停原因`),n.pause?.reason],[r(`Shadow mode
影子模式`),n.shadow&&r(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[r(`Last success
上次成功`),t(R,{at:n.stats?.last_success_at,job:e})],[r(`Version
版本`),n.version],[xh(n.after_when),o(n.after)],[r(`Time zone
时区`),n.after&&n.schedules.length===0&&(n.spec?.timezone??r(`Inherited from the upstream run
继承自上游运行`))],[r(`Followed by
下游作业`),o(n.followed_by)],[r(`Shared with namespaces
共享给命名空间`),n.spec?.shared_with?.join(", ")],...Tc(n),[r(`Labels
标签`),n.labels&&t(ft,{of:n.labels,to:l=>P("/ui/jobs",{label:l})})]]})}function kh({id:e,tab:n}){let o=S(te(e,"",{lang:ae.value}),{on:["job","run","fire"],job:e}),s=S(o.error?.status===404?te(e,"/versions"):null).data,a=Om.find(({name:f})=>f===n);if(!a)return t(li,{});let i=o.data,l=i?[i]:[],{namespace:c,name:m}=_e(e),d=i&&t(g,{children:[t(F,{primary:!0,action:So(l),shortcut:"r"}),t(F,{action:i.paused?pi(l):ui(l)}),t(F,{action:fi(l)}),t(F,{action:Do({namespace:c,job:m},i.silence)}),!Se({to:"apply",namespace:c})&&t("a",{class:"button",href:P("/ui/edit",{job:e}),children:[t(ie,{name:"edit"}),r(`Edit
编辑`)]}),t(F,{action:hi(l)})]}),u=i?t($o,{job:i}):s&&t(L,{state:"deleted"});return t(D,{title:`${G(e)} · ${r(a.title)}`,heading:t(Oe,{id:e}),aside:u,actions:d,zone:ee(e),children:[!s&&t(le,{of:o}),s&&t(T,{tone:"warn",children:[r(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",!Se({to:"apply",namespace:c})&&t("a",{href:Me(e,"versions"),children:r(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(vh,{id:e,job:i}),i&&t(Ll,{job:i}),i??s?t(g,{children:[t("nav",{class:"tabs","aria-label":r(`Views of the job
作业视图`),children:[Om.map(f=>t("a",{href:Me(e,f.name),"aria-current":f===a?"page":void 0,children:r(f.title)},f.name)),t("a",{class:"away",href:P("/ui/timeline",{ns:c,job:m}),children:r(`Timeline
时间线`)}),t("a",{href:Za(e),children:r(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!o.error&&t(Ae,{})]})}function xh(e){return e==="any"?r(`Runs after any of
上游作业（任一）`):e==="same_day"?r(`Runs for each day after
上游作业（同一天）`):r(`Runs after
上游作业`)}p();p();p();function Th(e){let n=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(n)?`"${n.replaceAll('"','""')}"`:n}function jm(e){return`\uFEFF${e.map(n=>`${n.map(Th).join()}\r
`).join("")}`}var Ch=1e5;async function _h(e,{name:n,header:o,rowOf:s}){let{items:a,next_page_token:i,incomplete:l}=await Oi(e,Ch),c=a.map(s),m=document.createElement("a");m.href=URL.createObjectURL(new Blob([jm([o,...c])],{type:"text/csv"})),m.download=i?`${n}-newest-${c.length}.csv`:`${n}.csv`,m.click(),URL.revokeObjectURL(m.href),i&&Ve(r(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:c.length})),l&&Ve(Ei(l))}function qr({address:e,format:n}){let[o,s]=C(!1);return t("button",{onClick:()=>{o||(s(!0),_h(e,n).catch(i=>Ve(oe(i).message)).finally(()=>s(!1)))},"aria-disabled":o,children:[t(ie,{name:"download"}),o?r(`Loading…
加载中…`):"CSV"]})}var zr=e=>Lr(_(e),e.scheduled_at);function Sh({outcome:e,result:n,scheduled_at:o,started_at:s}){return!e&&E(o)>be()?"committed":n??(e==="ran"&&s?"running":e)}function Ph({fire:e}){let n=e.result==="succeeded"&&e.no_work;return t("span",{class:"spaced",children:[t(Ao,{state:n?"skipped":Sh(e),reason:n?"no_work":e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:$({open:zr(e)}),children:["×",O(e.count)]}),t(sa,{fire:e})]})}var Rh=()=>[{title:r(`Due
计划时间`),width:_n(),cell:e=>t("a",{href:$({open:zr(e)}),children:t(R,{at:e.scheduled_at,job:_(e)})})},Lo(),{title:r(`Outcome
结果`),width:290,ownLine:!0,cell:e=>t(Ph,{fire:e})},{title:r(`Cause
原因`),least:200,ownLine:!0,cell:e=>t(It,{of:e,job:_(e)})},{title:r(`Duration
耗时`),width:90,show:"wide",cell:e=>t(rt,{run:e})},{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(ne,{id:e.run_id??e.healed_by})}],$m=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id","no_work","healed","healed_by","heal_result","undone"],Ah={name:"ledger",header:[...$m,"cause"],rowOf:e=>[...$m.map(n=>({count:1,...e})[n]),(e.failure??e.cause)?.text]},Lh=["succeeded","failed","skipped","cancelled","ran","undecided"],Nh=[...Rr,"lost"];function Oh(){let{job:e,q:n,label:o}=Ke();return[Un(),e,n&&`*${n}*`,...o].filter(Boolean).join(" ")||r(`All jobs
所有作业`)}function jh(){let[e,n]=[w("outcome"),w("reason")];if(!(e&&e!=="skipped"))return n?Rr.includes(n)?n:void 0:e?"":"undone"}function $h({selection:e,rows:n}){let o=jh();if(o!==void 0){let[s,a]=[nt(w("from"),be()),nt(w("to"),be())];return t(F,{action:Ar(Ke(),Oh(),ee(),{from:s,to:a,times:o})})}return!e.offered||!so(n).some(({targets:s})=>s.length>0)?null:t("button",{onClick:e.selectAll,children:r(`Select all to make up
全选以补跑`)})}function Eh(){let e={...Ke(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,w(a)]))},n=pe("/v1/fires",e,{on:["fire","run"]}),o=nn(n,n.address,zr),s=t(g,{children:[t(Gt,{selection:o,actions:so(o.rows)}),o.rows.length===0&&t($h,{selection:o,rows:n.rows??[]}),t(qr,{address:n.address,format:Ah})]});return t(D,{title:r(`Ledger
台账`),fill:!0,actions:s,children:[t(ue,{children:[t(ht,{}),t(Ue,{name:"outcome",label:r(`Outcome
结果`),all:r(`Any outcome
所有结果`),words:Lh}),t(Ue,{name:"reason",label:r(`Reason
原因`),all:r(`Any reason
所有原因`),words:Nh}),t($n,{})]}),t(Nn,{list:n,label:r(`Ledger
台账`),columns:Rh(),keyOf:zr,selection:o,empty:r(`No due time matches the filter.
没有符合条件的记录。`)}),t(Nr,{})]})}p();p();var ka=5,xa=({names:e=[],labels:n})=>[e.join(", "),Hn(n).join(", ")].filter(Boolean).join(" · ");function Fm({request:e}){return t(re,{rows:[[r(`Requested by
请求人`),e.requested_by?.map(je).join(", ")],[r(`Parameters
参数`),e.params&&Hn(e.params).map(n=>t("div",{children:t("code",{class:"command-line",children:n})},n))],[r(`Chosen nodes
所选节点`),e.nodes&&xa(e.nodes)],[r(`Approvers
审批人`),e.approvers?.join(", ")],[r(`Second person
双人复核`),e.exclude_starter&&r(`Whoever requested the run cannot approve it.
请求此运行的人不能批准它。`)]]})}function Em(e,n,o,s){let a=s?!n.may_not_approve:n.may_reject,i=ge(e.id,`/tasks/${encodeURIComponent(o.task)}/${s?"approve":"reject"}`);return{verb:s?r(`Approve
批准`):r(`Reject
拒绝`),icon:s?"check":"cross",dangerous:!s,body:t(g,{children:[o.wait?.message&&t("p",{children:o.wait.message}),n.request&&t(Fm,{request:n.request}),t(H,{label:r(`Comment
备注`),name:"comment",maxLength:300})]}),targets:a?[{name:o.task,requires:{to:"operate",granted:!0},perform:l=>I("POST",i,{comment:K(l,"comment"),attempt:o.attempt.number})}]:[]}}var Ta=e=>e.items?.find(n=>n.wait);function Wr({run:e}){let n=s=>s.wait?.kind==="approval",o=(e.tasks??[]).flatMap(s=>{let a=Ta(s);return a?[{task:s,shard:a}]:[]}).sort((s,a)=>Number(n(a.shard))-Number(n(s.shard)));return o.length===0?null:t(T,{tone:"info",children:[o.slice(0,ka).map(({task:s,shard:a})=>t("div",{class:"wait",children:[t("p",{class:"spaced",children:[t("strong",{children:a.task}),t(M,{cause:a.waiting_cause&&{...a.waiting_cause,task:void 0},text:a.waiting,job:_(e)}),ae.value==="zh"&&a.wait?.message&&t("q",{children:a.wait.message}),a.wait?.run_id&&t(ne,{id:a.wait.run_id}),s.request&&t(g,{children:[t(F,{primary:!0,action:Em(e,s,a,!0)}),t(F,{action:Em(e,s,a,!1)})]})]}),s.request&&t(Fm,{request:s.request}),s.may_not_approve&&t("p",{children:r(`You cannot approve this: {why}
你不能批准：{why}`,{why:s.may_not_approve})})]},a.task)),o.length>ka&&r(`and {n} more
另有 {n} 项`,{n:o.length-ka})]})}p();V(["manual","手动"]);function Ca({run:e}){return e.delayed_until?t(L,{state:"delayed"}):t(L,{state:e.state==="pending"&&E(e.scheduled_at)>be()?"committed":Po(e)})}function Fh({run:e}){return t(g,{children:[e.side&&t(g,{children:[t("span",{class:"tag",title:_a(),children:r(`side run
旁路运行`)})," "]}),e.idle?j("no_work"):(!e.side||(e.failure??e.cause??e.reason))&&t(It,{of:e,job:_(e)})]})}var _a=()=>r(`This is a side run, because it was given other parameters or nodes. Its success starts no follower, satisfies no wait, and ends no other failure.
此运行使用了其他参数或节点，因此是旁路运行。它的成功不会启动后续作业，不满足任何等待，也不会结束其他失败。`),Jn=()=>[{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(ne,{id:e.id})},Lo(),{title:r(`State
状态`),width:124,cell:e=>t(Ca,{run:e})},{title:r(`Due
计划时间`),width:_n(),cell:e=>t("a",{class:"quiet",href:Le(e.id),tabIndex:-1,children:t(R,{at:tn(e),job:_(e)})})},{title:r(`Duration
耗时`),width:80,show:"minor",cell:e=>t(rt,{run:e})},{title:r(`Started by
发起者`),width:102,show:"minor",cell:e=>t("span",{title:`${Kn(e)}
${r(`Trigger
触发方式`)}: ${j(e.trigger)}`,children:Kn(e)})},{title:r(`Nodes
节点`),width:120,show:"wide",cell:e=>t(Dt,{names:e.nodes})},{title:r(`Cause
原因`),least:220,cell:e=>t(Fh,{run:e})}],Dh=()=>Jn().filter(({title:e})=>e!==r(`State
状态`)).map(e=>e.title===r(`Cause
原因`)?{...e,least:300}:e),Dm={run:e=>e.id,namespace:e=>e.namespace,job:e=>e.job,version:e=>e.version,state:e=>e.state,trigger:e=>e.trigger,started_by:e=>e.started_by,approved_by:e=>e.approved_by?.join(", "),due_at:tn,started_at:e=>e.started_at,ended_at:e=>e.ended_at,seconds:e=>e.started_at&&e.ended_at&&Tn(e,0)/1e3,retries:e=>e.retries??0,nodes:e=>e.nodes?.join(" "),params:e=>e.params&&JSON.stringify(e.params),reason:({failure:e,cause:n,reason:o,other_failures:s=[]})=>[(e??n)?.text??o,...s.map(a=>a.failure?.text)].join("; "),error_line:e=>e.error_line},Ih={name:"runs",header:Object.keys(Dm),rowOf:e=>Object.values(Dm).map(n=>n(e))},Mh=["state","trigger","node","from","to","by","failure_group"];function Jh(){let e={...Ke(),...Object.fromEntries(Mh.map(s=>[s,w(s)])),...w("state")==="failed"&&{state:"",failure_group:w("failure_group")||"any",by:w("by")||"ended"}},n=pe("/v1/runs",e,{on:["run"]}),o=nn(n,n.address,s=>s.id);return t(D,{title:r(`Runs
运行`),fill:!0,actions:t(g,{children:[t(Gt,{selection:o,actions:[Sn(o.rows),Fo(o.rows)]}),t(qr,{address:n.address,format:Ih})]}),children:[t(ue,{children:[t(ht,{}),t(Ee,{name:"node",label:r(`Node
节点`)}),t(Ue,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Ue,{name:"trigger",label:r(`Trigger
触发方式`),all:r(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","repeat","heal","backfill"]}),t($n,{}),t(Ee,{name:"by",label:r(`Period applies to
时段依据`),text:w("by")==="ended"?r(`End of the run
运行结束时间`):void 0}),t(Ee,{name:"failure_group",label:r(`Cause
原因`),text:w("failure_group")==="any"?r(`Failures
失败`):r(`One group of failures
一组失败`)})]}),t(Nn,{list:n,label:r(`Runs
运行`),columns:w("state")==="failed"||w("failure_group")?Dh():Jn(),keyOf:s=>s.id,selection:o,empty:r(`No run matches the filter.
没有符合条件的运行。`)})]})}var Sa={on:["run"],every:2e3};function Bh({id:e}){let n=S(te(e),{on:["job"],job:e}),o=n.data,s=o?.paused?"paused":o?.shadow?"shadow":void 0,a=o&&!(s&&Se({to:"operate",namespace:o.namespace}));return t("li",{"aria-busy":!o&&!n.error,children:[t("div",{children:[t("strong",{class:"name",children:t(Oe,{id:e})})," ",s&&t(L,{state:s}),o?.description&&t("p",{class:"muted",children:o.description}),t(le,{of:n})]}),a&&t(F,{primary:!0,action:So([o])})]})}var qh=()=>Jn().map(e=>e.title===r(`Job
作业`)?{...e,cell:n=>t("a",{class:"name",href:Le(n.id),children:t(Oe,{id:_(n)})})}:e),zh=20;function Wh({id:e}){let{data:n}=S(ge(e,"",{no_output:!0}),{...Sa,run:e,every:5e3});return n?.tasks?.some(o=>o.request&&!o.may_not_approve)?t("section",{class:"card padded stack approval",children:[t("h2",{children:[r(`Waiting for your approval
等待你的审批`),": ",t("a",{href:Le(e),children:G(_(n))})]}),t(Wr,{run:n})]}):null}function Hh({namespace:e}){let n={namespace:e,started_by:Je(e)?void 0:tt.value?.name},o=S(P("/v1/runs",{...n,state:"pending,running",per_page:200}),Sa),s=S(P("/v1/runs",{...n,per_page:50}),Sa),a=o.data?.items.filter(c=>c.state==="running"&&c.started_by!==tt.value?.name),i=c=>e==="*"?c:`${c} · ${e}`,l=[{title:i(r(`Active runs
进行中的运行`)),answer:o,rows:o.data?.items},{title:i(r(`Latest runs
最近的运行`)),answer:s,rows:s.data?.items.filter(c=>!mt(c))}];return t(g,{children:[a?.slice(-zh).map(({id:c})=>t(Wh,{id:c},c)),l.map(({title:c,answer:m,rows:d})=>t(A,{title:c,children:[t(le,{of:m}),t(J,{tall:!0,label:c,columns:qh(),rows:d??(m.error&&[]),keyOf:({id:u})=>u,empty:r(`There are no such runs.
没有此类运行。`)})]},c))]})}function Vh(){let e=tt.value?.jobs??[],n=new Set(e.map(({namespace:o})=>o).filter(o=>!Je()&&Je(o)));return t(D,{title:r(`My jobs
我的作业`),children:[e.length===0?t(z,{children:r(`Your token or your groups name no jobs.
你的令牌或用户组未指定任何作业。`)}):t("ul",{class:"card own-jobs",children:e.map(_).map(o=>t(Bh,{id:o},o))}),[...n,"*"].map(o=>t(Hh,{namespace:o},o))]})}p();p();var Pa=["draining","maintenance","standby"],Im=(e,n)=>e.map(({name:o})=>({name:o,requires:{to:"administer"},perform:async s=>I("PUT",pn(o,"/status"),n(s))})),co=(e,n=1/0)=>({verb:r(`Drain
排空`),icon:"pause",dangerous:!0,body:t(g,{children:[t("p",{children:r(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(o=>o.status==="ready"&&!o.no_jobs).length>=n&&t(T,{tone:"warn",children:r(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),e.some(o=>o.needed_for_quorum)&&t(T,{tone:"warn",children:r(`If you stop this node now, the cluster loses its quorum and starts no jobs.
如果现在停止此节点，集群将失去法定人数，无法启动任何作业。`)}),t(H,{name:"deadline",label:r(`Deadline
截止期限`),placeholder:"30m",hint:r(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(qe,{name:"force",label:r(`Stop running tasks immediately
立即终止运行中的任务`)}),t(ye,{name:"status",label:r(`Node status
显示状态`),options:Pa.map(o=>[o,j(o)])})]}),targets:Im(e.filter(o=>o.status!=="left"),o=>({status:Pa.find(s=>s===K(o,"status")),deadline:wn(o,"deadline","30m"),force:o.has("force")}))}),mo=e=>({verb:r(`Return to service
重新启用`),icon:"play",body:t("p",{children:r(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:Im(e.filter(n=>[...Pa,"faulty"].includes(n.set_status)),()=>({status:"ready"}))});async function Uh({name:e,labels:n={}},o){let s=gi(K(o,"labels").split(`
`).map(l=>l.trim()).filter(Boolean)),a=Object.entries(s).filter(([l,c])=>n[l]!==c),i=Object.keys(n).filter(l=>!Object.hasOwn(s,l));a.length+i.length>0&&await I("POST",pn(e,"/labels"),{set:Object.fromEntries(a),remove:i})}var Mm=e=>({verb:r(`Edit labels
编辑标签`),icon:"edit",body:t("label",{class:"field",children:[r(`Labels
标签`),t("textarea",{name:"labels",class:"mono",rows:6,spellcheck:!1,autofocus:!0,defaultValue:Hn(e.labels).join(`
`)}),t("small",{children:r(`Write one key=value on each line. Work that has been placed stays where it is.
每行写一个 key=value。已分配的任务保持在原节点。`)})]}),targets:e.worker&&e.status!=="left"?[{name:e.name,requires:{to:"administer"},perform:n=>Uh(e,n)}]:[]});p();p();var Jm=(e,n)=>K(e,n)?Number(K(e,n)):void 0;async function Bm(e,n){let o=wi(n),s={script:K(n,"command"),nodes:o,all_nodes:!o,user:Qt(n,"user"),timeout:wn(n,"timeout","5m"),max_parallel:Jm(n,"parallel"),max_failures:Jm(n,"failures")};return I("POST",P(e,{namespace:Qt(n,"namespace")}),s)}var Kh=async e=>t(vi,{plan:await Bm("/v1/commands/plan",e)}),Ra=e=>({verb:r(`Run a command
运行命令`),icon:"play",body:t("div",{class:"stack",onKeyDown:n=>n.key==="Enter"&&n.preventDefault(),children:[t(H,{name:"command",class:"mono",label:r(`Command
命令`),hint:r(`A shell runs it once on each node. It is recorded in the audit log.
由 shell 在每个节点上运行一次。命令会记入审计日志。`),required:!0,autofocus:!0,spellcheck:!1}),t(yi,{candidates:n=>P("/v1/nodes",{q:n,per_page:bi+1}),initial:e}),t(Ft,{dryRun:Kh}),t("div",{class:"field-grid",children:[t(H,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:ut(),required:!0}),t(H,{name:"user",label:r(`Run as user
运行用户`)}),t(H,{name:"timeout",label:r(`Timeout per node
每个节点的超时`),placeholder:"5m"}),t(H,{name:"parallel",type:"number",min:1,label:r(`Nodes at a time
同时运行的节点数`),placeholder:r(`All
全部`)}),t(H,{name:"failures",type:"number",min:0,label:r(`Failures to tolerate
允许的失败数`),placeholder:r(`All
全部`)})]})]}),targets:[{name:"",requires:{to:"apply"},perform:async n=>U(Le((await Bm("/v1/commands",n)).id))}]});p();var Gh=e=>[2,10,50].filter(n=>e>=n).length;function qm(){let e=S("/v1/nodes/rtt",{on:["node"],every:1e4});return t(A,{title:r(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(Q,{of:e,children:({nodes:n,rtt_ms:o,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":r(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),n.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:n.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),o[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:Gh(l),children:i!==c&&(l?.toFixed(l<10?1:0)??t(Te,{}))},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}p();var zm=["region","label","version"],Hm=e=>({region:r(`Region
区域`),label:r(`Label
标签`),version:r(`Version
版本`)})[e];function Qh({by:e,name:n}){return n?e==="version"?t("span",{title:n,children:n}):t("a",{class:"name",href:Zt({region:null,label:null,[e]:n}),title:n,children:n}):t(Te,{})}function Wm({by:e,name:n,states:o,n:s}){if(s===0)return t(g,{children:"0"});let a=t(L,{state:o.at(-1)??"",children:O(s)});return e==="version"||!n?a:t("a",{href:Zt({q:null,region:null,label:null,[e]:n,state:o.join()}),children:a})}var Zh=e=>[{title:Hm(e),cell:({name:n})=>t(Qh,{by:e,name:n})},{title:r(`Ready
就绪`),width:130,cell:({ready:n,nodes:o})=>`${O(n)} / ${O(o)}`},{title:r(`Unreachable
失联`),width:120,cell:({name:n,unreachable:o})=>t(Wm,{by:e,name:n,states:["suspect","down"],n:o})},{title:r(`Faulty
故障`),width:100,show:"minor",cell:({name:n,faulty:o})=>t(Wm,{by:e,name:n,states:["faulty"],n:o})},{title:r(`Out of service
已停用`),width:110,show:"minor",cell:n=>O(n.out_of_use)},{title:r(`Running
运行中`),width:90,show:"minor",cell:({running:n})=>O(n)},{title:r(`Load
负载`),width:240,cell:({load:n,capacity:o})=>t(Ze,{used:n,limit:o})}];function Vm({summary:e}){let n=zm.find(i=>i===w("by"))??"region",o=r(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=zm.map(i=>[i,Hm(i)]),a=e[`${n}s`];return t(A,{title:o,class:"worker-totals",actions:t(Ge,{label:r(`Group by
分组方式`),value:n,options:s,onChange:i=>Re({by:i})}),children:[t(J,{label:o,columns:Zh(n),rows:a,keyOf:({name:i})=>i,empty:r(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(T,{tone:"info",children:r(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}V(["leader","主节点"],["worker","工作节点"]);var Vr={on:["node","leader"],every:1e3},Ur=(e={})=>S(P("/v1/nodes/summary",e),{on:["node"],every:3e3}),Kr=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,Hr=e=>e.worker?r(`worker
工作节点`):e.leader?r(`leader
主节点`):e.voter?r(`voter
投票者`):r(`non-voter
无投票权`),Aa=({region:e,zone:n})=>[e,n].filter(Boolean).join(" / ");function La({node:e}){if(!e.lease_until)return t(Te,{});let n=E(e.lease_until)-be();return n>0?t("span",{class:"ticking",children:Y(n)}):t(L,{state:"down",children:r(`expired
已过期`)})}function Na({node:e}){let n=Ne(e.clock_offset??"");return Number.isNaN(n)?t(Te,{}):t("span",{class:"ticking",children:(n<=-.5?"−":"+")+Y(n)})}var Oa=({node:e})=>e.no_jobs?t(g,{children:r(`no jobs
不运行作业`)}):t(Ze,{used:e.load,limit:e.capacity});function Um({total:e=0,available:n=0}){return e?t(Ze,{used:e-n,limit:e,text:`${Math.round((1-n/e)*100)}%`}):t(Te,{})}function ja({node:{name:e,fault:n,set_status:o,measured:s}}){return!n||o!=="faulty"&&!s?.probe?.error?null:t(T,{tone:"bad",children:r(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:n.reason})})}var Gm=()=>[{title:r(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:Wn(e),title:e,children:e})},{title:r(`Status
状态`),width:130,cell:e=>t(L,{state:e.status})},{title:r(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:Hr(e)}):Hr(e)},{title:r(`Load
负载`),width:180,cell:e=>t(Oa,{node:e})},{title:r(`Running
运行中`),width:80,show:"minor",cell:e=>O(e.running)},{title:r(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(Um,{total:e?.memory_total,available:e?.memory_available})},{title:r(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(Um,{total:e?.disk_total,available:e?.disk_available})},{title:r(`Lease
租约`),width:116,show:"minor",cell:e=>t(La,{node:e})},{title:r(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(Na,{node:e})},{title:r(`Region
区域`),show:"minor",cell:e=>Aa(e)||t(Te,{})},{title:r(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],Km="/v1/nodes?role=server&per_page=1000",Qm=[{to:"administer"},{to:"apply"}],Xh=100,Yh=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function eg({summary:e}){let{q:n,label:o}=Ke(),s={q:n,label:o,region:w("region").trim(),state:w("state")},a=Ur(s).data?.workers,i=P("/v1/nodes",{role:"worker",...s,page_token:w("page"),per_page:Xh}),l=S(i,Vr),c=nn(l,i,({name:u})=>u,Qm),m=l.data?.next_page_token,d=l.data?.items.length??0;return t(A,{title:r(`Workers
工作节点`),class:"workers",actions:t(g,{children:[t(Gt,{selection:c,actions:[co(c.rows,Kr(e)),mo(c.rows)]}),c.rows.length>0&&t(F,{action:Ra(c.rows.map(({name:u})=>u))})]}),children:[t(ue,{children:[t(_t,{name:"q",label:r(`Filter by name
按名称筛选`),main:!0}),t(_t,{name:"region",label:r(`Region
区域`)}),t(_t,{name:"label",label:r(`Label: key=value
标签：键=值`)}),t(Ue,{name:"state",label:r(`Status
状态`),all:r(`Any state
所有状态`),words:Yh})]}),t(le,{of:l}),t(J,{label:r(`Workers
工作节点`),columns:Gm().filter(({title:u})=>u!==r(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:u})=>u,selection:c,empty:r(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:r(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),m&&t("a",{href:$({page:m}),children:r(`Next page
下一页`)}),w("page")&&t("a",{href:$({page:null}),children:r(`First page
第一页`)})]})]})}function tg(){let e=S(Km,Vr),n=Ur().data,o=nn(e,Km,({name:s})=>s,Qm);return t(D,{title:r(`Nodes
节点`),actions:t(g,{children:[t(Gt,{selection:o,actions:[co(o.rows,Kr(n)),mo(o.rows)]}),t(F,{action:Ra(o.rows.map(({name:s})=>s))})]}),children:[t(le,{of:e}),e.data?.items.map(s=>t(ja,{node:s},s.id)),t(J,{label:r(`Nodes
节点`),columns:Gm(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:o,empty:""}),n&&n.workers.nodes+n.workers.left>0&&t(g,{children:[t(Vm,{summary:n}),t(eg,{summary:n})]}),t(qm,{})]})}function ng({error:{kind:e,namespace:n,job:o,text:s,fix:a,since:i,more:l}}){return t(T,{tone:"warn",children:[t("div",{class:"spaced",children:[t("strong",{children:j(e)}),t(R,{at:i}),n&&o&&t(ot,{id:_({namespace:n,job:o})})]}),t("div",{children:gt(s)}),t("div",{children:r(`Suggested fix: {fix}
建议的处理方法：{fix}`,{fix:a})}),l&&t("div",{children:r(`Further errors of this kind: {more}
另有 {more} 个同类错误`,{more:l})})]})}function Zm({total:e,available:n}){return t(Ze,{used:e-n,limit:e,text:`${no(e-n)} / ${no(e)}`})}var $a=(e=[])=>e.length>0&&e.map(n=>t("div",{children:n},n)),Xm=({job:e,task:n,node:o,error:s})=>`${e}/${n} · ${s??o}`;function og({node:{name:e,fault:n,measured:o,quarantined:s}}){let a=S(s?pn(e,"/details"):null,{on:["node","run"]}).data,i=o?.probe;return!n&&!s?null:t("div",{class:"card padded",children:t(re,{rows:[[r(`Failed starts
失败的启动`),$a([...new Set(n?.failed.map(Xm))])],[r(`Successful starts on other nodes
其他节点上成功的启动`),$a([...new Set(n?.worked?.map(Xm))])],[r(`Latest probe
最近一次探测`),n&&i?.fault===n.index&&(i.error??j("succeeded"))],[r(`Quarantined tasks
已隔离的任务`),$a(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function rg({node:e}){let n=e.measured,o=e.status_set_at&&t(g,{children:[j(e.set_status)," · ",t(R,{at:e.status_set_at})," ",je(e.status_set_by)]});return t(g,{children:[t("div",{class:"card padded",children:t(re,{rows:[[r(`Load
负载`),t(Oa,{node:e})],[r(`Processors
处理器`),n&&t(Ze,{used:n.average,limit:n.cores,text:`${n.average.toFixed(2)} / ${n.cores}`})],[r(`Memory
内存`),n&&t(Zm,{total:n.memory_total,available:n.memory_available})],[r(`Disk
磁盘`),n&&t(Zm,{total:n.disk_total,available:n.disk_available})]]})}),t(re,{rows:[[r(`Role
角色`),Hr(e)],[r(`Status
状态`),o],[r(`Deadline
截止期限`),e.evict_at&&t(R,{at:e.evict_at})],[r(`Last contact
最近联系`),t(kn,{at:e.last_contact})],[r(`Lease
租约`),t(La,{node:e})],[r(`Clock
时钟偏差`),t(Na,{node:e})],[r(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:O(e.applied_index)})],[r(`Address
地址`),e.http],[r(`Join token
加入令牌`),e.enrollment?.token],[r(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[r(`Region
区域`),Aa(e)],[r(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[r(`Joined
加入时间`),t(R,{at:e.joined_at})],[r(`Last crash
最近一次崩溃`),e.crashes&&t(R,{at:e.crashes.at(-1)})],[r(`Certificate expiry
证书到期时间`),n?.findings?.expiries?.map(({subject:s,until:a})=>t("div",{children:[t(R,{at:a})," ",t("small",{children:s})]},s))],[r(`Labels
标签`),e.labels&&t(ft,{of:e.labels})]]}),n?.disk_nearly_full&&t(T,{tone:"warn",children:n.output_cut?r(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):r(`The disk is nearly full.
磁盘即将写满。`)}),n?.backup_error&&t(T,{tone:"warn",children:r(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:n.backup_error})}),n?.findings?.errors?.map((s,a)=>t(ng,{error:s},a))]})}function sg({node:e}){let n=S(P("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(A,{title:r(`Latest runs
最近的运行`),actions:t("a",{href:P("/ui/runs",{node:e}),children:r(`All
全部`)}),children:[t(we,{of:n.data}),t(Q,{of:n,children:({items:o,incomplete:s})=>t(J,{label:r(`Latest runs
最近的运行`),columns:Jn(),rows:o,keyOf:({id:a})=>a,empty:s?r(`None of the stored records match.
已保存的记录中没有匹配项。`):r(`None yet.
暂无。`)})})]})}function ag({name:e}){let n=S(pn(e,"/details"),Vr),o=Ur().data,s=n.data?.node,a=n.error?.status===404?{data:{}}:n,i=s?[s]:[],l=t(g,{children:[t(F,{primary:!0,action:mo(i)}),s&&t(F,{action:Mm(s)}),s&&t(F,{action:Do({node:s.name},s.silence)}),t(F,{action:co(i,Kr(o))})]});return t(D,{title:s?.name??e,aside:s&&t(g,{children:[t(L,{state:s.status}),t($i,{silence:s.silence})]}),actions:l,children:t(Q,{of:a,children:()=>s?t(g,{children:[t(ja,{node:s}),t(og,{node:s}),t(rg,{node:s}),t(Ki,{node:s.name}),t(sg,{node:s.name})]}):t(T,{tone:"bad",children:r(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}p();p();function ig({outcome:e,signal:n,exit_code:o,error:s="",error_line:a,note:i,late_result:l,idle_timeout:c}){let m=c&&r(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:c}),u=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?n?r(`killed by {signal}
被信号 {signal} 终止`,{signal:n}):r(`exit code {code}
退出码 {code}`,{code:String(o)}):s,f=a&&!u.includes(a)?`${a} (${u||j(e??"")})`:u,h=l&&!l.counted?r(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:j(l.outcome??"")}):"";return[m,f,h,i].filter(Boolean).join("; ")}var lg=e=>!!(e.node||e.started_at);function cg(e,n){let o=e.shards>1||n.name?`${e.name}/${n.name??n.shard}`:e.name,s=n.wait?"waiting":n.state,i=[...n.past??[],...lg(n.attempt)?[n.attempt]:[]].map(d=>{let f=!d.node&&d.outcome==="succeeded"?n.reason:d.outcome?ig(d):n.waiting;return{key:`${e.name} ${n.shard} ${d.number}`,name:o,task:e,shard:n,attempt:d,state:d.outcome??s,result:s,why:f?.length?f:d.placed??"",cause:d.outcome?void 0:n.waiting_cause}}),l=i.at(-1)?.state===s,c=i.length===0||["pending","skipped","succeeded"].includes(n.state);if(l||!c)return i;let m=n.waiting??n.reason??"";return[...i,{key:`${e.name} ${n.shard}`,name:o,task:e,shard:n,state:s,result:s,why:m,cause:n.waiting_cause}]}function Gr({tasks:e=[]}){return e.flatMap(n=>{let o=new Set(n.items?.filter(({state:b})=>b==="skipped").map(({name:b})=>b)),a=(n.left_out??[]).filter(b=>!o.has(b)).map(b=>{let y=`${n.name}/${b}`;return{key:y,name:y,task:n,state:"skipped",result:"skipped",counts:!0,why:r(`no shard: the node was unreachable, faulty or outdated when the task started
没有分片：任务启动时该节点无法访问、有故障或版本过旧`)}}),i=n.marked_done?r(`Marked as done
标记为完成`):n.reason??"",l={key:n.name,name:n.name,task:n,state:n.state,result:n.state,counts:!0,why:i};if(!n.items?.length)return[l];let c=n.state==="skipped"&&!n.skipped,m=n.state==="failed"?n.shards-n.items.length:0,d=n.not_reached?` (${n.not_reached.slice(0,20).join(", ")}${n.not_reached.length>20?", …":""})`:"",u=m>0?[{...l,counts:!1,why:r(`Shards that were not started: {n}
未启动的分片：{n} 个`,{n:m})+d}]:[],f=n.items.map(b=>cg(n,b));return c||n.marked_done?[...[...f.flat(),...a].map(b=>({...b,result:n.state,counts:!1})),l]:[...f.flatMap(b=>b.map(y=>y===b.at(-1)?{...y,counts:!0}:y)),...a,...u]})}var Ot=({attempt:e})=>!!(e?.started_at&&e.node),Bn=({task:e,shard:n})=>n?.child_run_id??e.child_run_id;function Qr(e){let n=e.filter(Ot),o=n.find(({shard:a,task:i})=>a?.state==="failed"&&!i.marked_done)?.shard;return n.findLast(({shard:a})=>a===o)??e.find(a=>a.counts&&a.result==="failed")??n.find(({state:a})=>a==="running")??n.at(-1)??e.findLast(Bn)}function Ym(e,n,o="",s=""){let a=e.filter(i=>i.task.name===n&&(o===""||i.shard?.shard===Number(o)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(o===""?Qr(a):a.findLast(Ot))??a.at(-1)}p();p();p();function ed(e,n){let o=e.toSorted((c,m)=>c.from-m.from),s=o[0]?.from??0,a=[],i=s;for(let{from:c,to:m}of o)c>i&&a.push({from:i,to:c}),i=Math.max(i,m);let l=a.sort((c,m)=>m.to-m.from-(c.to-c.from)).slice(0,n);return c=>l.reduce((m,{from:d,to:u})=>m-Math.max(Math.min(c,u)-d,0),c-s)}p();p();p();var mg=250,td=500;function nd({attempt:{run:e,task:n,shard:o,attempt:s},grep:a,running:i,zone:l,onChoose:c}){let[m,d]=C();if(de(()=>{let y=new AbortController,x=setTimeout(()=>{kr({run:e,task:n,shard:o,attempt:s},{grep:a,ignore_case:!0},td,y.signal).then(k=>y.signal.aborted||d({grep:a,found:k}),k=>y.signal.aborted||d({grep:a,error:oe(k).message}))},mg);return()=>{clearTimeout(x),y.abort()}},[e,n,o,s,a,i]),m?.grep!==a)return t(Ae,{});if(!m.found)return t(T,{tone:"bad",children:m.error});let{lines:u,limited:f,missing:h}=m.found,b=vr({grep:a,ignore_case:!0});return t("div",{class:"matches",children:[t("small",{role:"status",children:[f?r(`The first {count} matching lines
前 {count} 个匹配的行`,{count:td}):r(`Matching lines: {count}
匹配的行数：{count}`,{count:u.length}),h&&` · ${r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:h})}`]}),u.map(y=>t("button",{class:y.stream,onClick:()=>c(y),children:[t("span",{class:"stamp",children:y.time&&Be(Date.parse(y.time),l).slice(11,19)}),t(xr,{line:y.text,pattern:b})]},`${y.stream} ${y.offset}`))]})}p();var lt=18,dg=3;function ug(e,{rows:n,unwrapped:o,chosenAt:s},a){let i=e.chosenAt<0?dg*lt:e.chosenAt*lt-e.scrolled;if(s>=0&&i>-lt&&(e.chosenAt<0||i<e.height)){let u=a<e.height?Math.max(a-2*lt,0):i;return s*lt-Math.min(i,u)}let l=e.unwrapped===o?0:Math.min(2,e.rows.length-1),c=Math.max(Math.floor(e.scrolled/lt),l),m=e.rows[c],d=m?Nc(n,m):-1;return d<0?0:e.scrolled+(d-c)*lt}function od(e,{rows:n,unwrapped:o,chosenAt:s},a){let i=X({rows:[],unwrapped:[],chosenAt:-1,scrolled:0,height:0}),{height:l}=Cn(e);return!a&&n!==i.current.rows&&(i.current.scrolled=e.current?.scrollTop??0),fe(()=>{let[c,m,d]=[e.current,i.current,{rows:n,unwrapped:o,chosenAt:s}];!c||m.rows===n&&m.chosenAt===s&&m.height===l&&!a||(c.scrollTop=a?c.scrollHeight:ug(m,d,l),i.current={...d,scrolled:c.scrollTop,height:l},c.dispatchEvent(new Event("scroll")))},[e,n,o,a,s,l]),i}p();var pg=400;function fg({buffer:e},{loaded:n,complete:o},s){let{behind:a}=e.extent;return s.leap??!n?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!o)?"newer":void 0}function rd(e,n,o){let[s,a]=C({reads:0,loaded:!1,complete:!1}),i=X(!1),l=fg(e,s,n),{running:c,following:m}=n;return de(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let h={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&o()}catch(b){h={error:oe(b).message}}i.current=!1,a(b=>({...b,...h,reads:b.reads+1}))},u=l==="newer"&&c&&(m||e.buffer.extent.behind===0),f=setTimeout(()=>{d()},s.error?yn:u?pg:0);return()=>clearTimeout(f)},[e,l,c,m,s,o]),s}p();p();var hg=/\x1b\[[0-9;?]*[A-Za-z]|[^]/gu,gg=/^[ -~]*$/;function bg(e,n,o){for(let s=0;s<e.text.length;s+=n)o.push({...e,start:s,text:e.text.slice(s,s+n)})}function yg(e,n,o,s){let a={start:0,colors:"",width:0},i="",l=c=>s.push({...e,start:a.start,text:a.colors+e.text.slice(a.start,c)});for(let{0:c,index:m}of e.text.matchAll(hg)){if(c.startsWith("\x1B[")){c.endsWith("m")&&(i=c==="\x1B[0m"?"":i+c);continue}let d=c>=" "&&c<="~"?1:o(c);a.width>0&&a.width+d>n&&(l(m),a={start:m,colors:i,width:0}),a.width+=d}l(e.text.length)}function sd(e,n,o){let s=[];for(let a of e)gg.test(a.text)?a.text.length>n?bg(a,n,s):s.push(a):yg(a,n,o,s);return s}V(["off","已关闭"]);var uo=Qa("wrap",["on","off"],"off"),wg=103,vg=10,kg=8.5;function xg(e){let n=document.createElement("canvas").getContext("2d");if(!n)return;let{fontSize:o,fontFamily:s}=getComputedStyle(e);n.font=`${o} ${s}`;let a=n.measureText("0").width,i=new Map([["	",kg]]);return{column:a,widthOf:c=>{let m=i.get(c)??n.measureText(gr(c)).width/a;return i.set(c,m),m}}}function ad(e,n){let{width:o}=Cn(e),s=uo.value==="on"&&o>0?e.current:null,a=he(()=>s&&xg(s),[s]),i=a?Math.max(Math.floor((o-wg)/a.column),vg):0;return he(()=>a?sd(n,i,a.widthOf):n,[n,i,a])}V(["off","已关闭"]);var Ea=100;function Tg({row:e,next:n,zone:o,chosen:s}){let{stream:a,piece:i,start:l,time:c,text:m}=e;return t(g,{children:[t("div",{class:a,"aria-current":s||void 0,children:[t("span",{class:"stamp",children:c>0&&i===0&&!l&&Be(c,o).slice(11,19)}),t("bdi",{children:t(Vt,{text:m})})]}),uo.value==="on"&&!n?.start&&t("br",{})]})}function id({attempt:e,job:n,searchesJob:o,running:s,title:a,actions:i,line:l="",children:c}){let[m]=C(()=>new yr(e)),[d,u]=C(()=>Lc(l)),[f,h]=C(!d),[b,y]=C(d),[x,k]=C(""),N=X(null),{rows:B,extent:q}=m.buffer,ce=ad(N,B),ke=he(()=>d&&!b?Oc(ce,d,x):-1,[ce,d,b,x]),{top:Ie,bottom:dt,first:Xe,last:Ut}=Oo(N,ce.length,lt),Kt=f?ce.length<Ea:Ie<Ea,Z=od(N,{rows:ce,unwrapped:B,chosenAt:ke},f),Ye=xt(()=>{Z.current.rows=[],Z.current.chosenAt=-1,y(void 0)},[Z]),et=rd(m,{running:s,following:f,nearTop:Kt,nearBottom:dt>ce.length-Ea,leap:b},Ye),ts=({currentTarget:se})=>{let un=se.scrollHeight-se.scrollTop-se.clientHeight<lt/2;!un&&se.scrollTop<Z.current.scrolled&&h(!1),un&&se.scrollTop>Z.current.scrolled&&q.behind===0&&h(!0),Z.current.scrolled=se.scrollTop},mn=se=>{h(se==="end"),u(typeof se=="object"?se:void 0),y(se)},zn=ee(n),jt=w("regexp")==="true",dn=uo.value==="on",go=`${e.task}/${e.shard} #${e.attempt}`,ns=q.before===0&&m.buffer.ranges.some(se=>se.first>0);return t("section",{class:"card log","aria-label":r(`Log of {attempt}
{attempt} 的日志`,{attempt:go}),children:[t("div",{class:"card-head",children:[t("h2",{children:a}),t("div",{class:"actions",children:[t("small",{children:no(q.size)}),t("input",{type:"search","aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:x,onInput:se=>k(se.currentTarget.value)}),t("button",{class:"mono","aria-pressed":jt,"aria-label":r(`Regular expression
正则表达式`),title:r(`Regular expression
正则表达式`),onClick:()=>Re({regexp:!jt}),children:".*"}),t("button",{"aria-pressed":dn,title:r(`Wrap long lines
长行自动换行`),onClick:()=>uo.value=dn?"off":"on",children:r(`Wrap
换行`)}),t("button",{onClick:()=>mn("start"),children:r(`Start
开头`)}),t("button",{"aria-pressed":f,onClick:()=>mn("end"),children:s?r(`Follow
跟随`):r(`End
末尾`)}),t("a",{class:"button icon-button",href:Va(oo(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":r(`Download
下载`),title:r(`Download
下载`),children:t(ie,{name:"download"})}),i]})]}),c,et.error&&t(T,{tone:"bad",children:et.error}),m.missing&&t(T,{tone:"warn",children:r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:m.missing})}),ns&&Ie===0&&t(T,{tone:"info",children:r(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),x&&o&&t("a",{class:"search-all",href:Me(n,"logs",{grep:x,regexp:jt,ignore_case:!0}),children:r(`Search all runs of this job
搜索此作业的所有运行`)}),x&&t(nd,{attempt:e,grep:wr({text:x,regexp:jt}),running:s,zone:zn,onChoose:mn}),t("div",{class:dn?"lines wrapped":"lines",ref:N,tabIndex:0,role:"group","aria-label":go,onScroll:ts,children:[t("div",{style:{height:`${ce.length*lt}px`,paddingTop:`${Xe*lt}px`},children:ce.slice(Xe,Ut).map((se,un)=>t(Tg,{row:se,next:ce[Xe+un+1],zone:zn,chosen:Tr(se,ce[ke])},`${se.stream} ${se.offset} ${se.piece} ${se.start??0}`))}),!et.loaded&&!et.error&&t(Ae,{}),et.loaded&&ce.length===0&&t(z,{children:s?r(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):r(`There is no output.
没有输出。`)})]})]})}p();function Cg(e){let{outcome:n,output_bytes:o,call:s}=e.attempt??{};return!!Bn(e)||Ot(e)&&(!n||n==="lost"||!!o||!!s)}function Fa(e,n,o){let s=X(void 0),a=s.current?.scope===o?s.current.key:void 0,i=a===n?.key?n:e.find(c=>c.key===a),l=i&&Cg(i)?i:n;return s.current={scope:o,key:l?.key},l}p();var _g=3,qn=e=>e.map((n,o)=>t("code",{children:n},o)),ld=e=>e&&qn(Object.entries(e).map(([n,o])=>`${n}=${o}`));function cd({list:{first:e=[],total:n,dropped:o}}){if(o)return t("span",{class:"muted",children:r(`No longer kept
已不再保留`)});let s=r(`{n} item|{n} items
{n} 个条目`,{n});return n<=_g?t(g,{children:n===0?s:qn(e)}):t("details",{children:[t("summary",{children:s}),qn(e),n>e.length&&r(`and {n} more
另有 {n} 项`,{n:n-e.length})]})}function md({run:e,one:{task:n,shard:o}}){let s=ge(e.id,`/tasks/${encodeURIComponent(n.name)}/values`,{shard:o?.shard}),a=S(Je(e.namespace)||e.command?null:s),{shard_items:i,shard_range:l,call_params:c,output:m,items:d}=a.data??{},u=o?.name===l||i?.total===1&&o?.name===i.first?.[0];return t("div",{class:"values",tabIndex:0,role:"group","aria-label":r(`Parameters and output
参数和输出`),children:[t(le,{of:a}),t(re,{rows:[[r(`Shard number
分片编号`),o?.name&&!n.per_node&&String(o.shard)],[n.per_node?r(`Node
节点`):r(`Shard name
分片名称`),o?.name&&!u&&qn([o.name])],[r(`Items of the shard
分片的条目`),i&&t(cd,{list:i})],[r(`Range of the shard
分片的范围`),l&&qn([l])],[r(`Parameters of the run
运行的参数`),ld(e.params)],[r(`Parameters of the called run
被调用运行的参数`),ld(c)],[r(`Output
输出`),m?qn([m]):n.unread],[r(`Items in the output
输出中的条目`),d&&t(cd,{list:d})]]})]})}var Da=4,po=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"});function Sg(e){let n=Tt("task").slice(0,Da).flatMap((o,s)=>Ym(e,o,Tt("shard")[s],Tt("attempt")[s])??[]);return n.length>0?[...new Set(n)]:[Qr(e)??[]].flat()}function dd(e,n){let o=Sg(n),[s]=o,a=JSON.stringify([e.id,e.retries,Tt("task"),Tt("shard"),Tt("attempt")]),i=Fa(n,s,a);return!i||i===s||o.length>1?{shown:o}:{shown:[i],newer:s}}function fo(e){let n=e.length>1?e.filter(o=>o.attempt):e;return $({task:n.map(({task:o})=>o.name),shard:n.flatMap(({shard:o})=>o?String(o.shard):[]),attempt:n.flatMap(({attempt:o})=>o?String(o.number):[]),line:null})}var Ia=e=>!e.command&&!Je(e.namespace);function Pg({one:e,href:n}){return t("a",{class:"button newer-log",href:n,children:[r(`Switch to
切换到`)," ",t(on,{name:e.name,number:e.attempt?.number})," ",t(L,{state:e.state})]})}function Rg({id:e,caller:n,others:o,children:s}){let{data:a}=S(ge(e,"",{no_output:!0}),m=>({on:["run"],run:e,every:m&&mt(m)?1500:void 0})),i=a?Gr(a):[],l=Qr(i),c=Fa(i,l,String(a?.retries));return!a||!c||!(Ot(c)||Bn(c))?t(g,{children:s}):t(ud,{run:a,one:c,others:o,caller:n,newer:l===c?void 0:l},c.key)}function ud({run:e,one:n,others:o,caller:s,newer:a}){let{task:i,shard:l,attempt:c,state:m}=n,d=s?`${s.name} › ${n.name}`:n.name,u=t(g,{children:[t(on,{name:d,number:c?.number}),t(L,{state:m}),s&&t(ne,{id:e.id})]}),f=t(g,{children:[a&&t(Pg,{one:a,href:s?Le(e.id):fo([a])}),o.length>0&&t("a",{class:"button icon-button",href:fo(o),"aria-label":r(`Close
关闭`),title:r(`Close
关闭`),children:t(ie,{name:"cross"})})]}),h=Bn(n),b=s?.values??t(md,{run:e,one:n},`${i.state} ${h??""}`);if(!l||!c||!Ot(n)){let k=t(A,{title:u,actions:f,children:[b,t(z,{children:[t("p",{children:i.wait_driver?r(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):r(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),h&&t("p",{children:[r(`Called run
被调用的运行`)," ",t(ne,{id:h})]}),n.why&&t(M,{cause:n.cause,text:n.why,job:_(e)})]})]});return h?t(Rg,{id:h,caller:{name:d,values:b},others:o,children:k},h):k}let y={run:e.id,task:i.name,shard:l.shard,attempt:c.number},x=o.length===0&&!s?w("line"):"";return t(id,{attempt:y,job:_(e),searchesJob:Ia(e),running:!c.outcome,title:u,actions:f,line:x,children:b},x)}function Ag({one:{name:e,attempt:n}}){return n?.call?.executor?t(re,{rows:[[r(`Task
任务`),`${e} #${n.number}`],[r(`Executor
执行器`),n.call.executor],[r(`Log ID
日志 ID`),t("code",{children:n.call.log_id})]]}):null}function Lg(){let e=new AbortController,n=new MutationObserver(po);n.observe(document.querySelector("main")??document,{childList:!0,subtree:!0}),e.signal.addEventListener("abort",()=>n.disconnect());for(let o of["wheel","pointerdown","keydown"])addEventListener(o,()=>e.abort(),{signal:e.signal});return po(),()=>e.abort()}function pd({run:e,shown:n,newer:o}){let s=w("line");return de(()=>s?Lg():void 0,[s]),t(g,{children:[n.map(a=>t(Ag,{one:a},a.key)),t("div",{class:"logs",children:n.map(a=>t(ud,{run:e,one:a,others:n.filter(i=>i!==a),newer:o},a.key))})]})}p();function fd({progress:{percent:e,message:n}}){let o=Math.floor(e);return t("span",{title:n,children:[t("span",{class:"meter",role:"progressbar","aria-label":r(`Reported progress
任务报告的进度`),"aria-valuenow":o,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",o,"% ",n]})}function Ng({one:{attempt:e,state:n},axis:o}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(o.offsetOf(l)/o.length,0),1)*100,[a,i]=[s(E(e.started_at)),s(E(e.ended_at)||1/0)];return t("div",{class:"gantt",children:t("span",{class:ze(n).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function Og({attempt:e}){if(!e?.started_at)return[];let n=E(e.started_at);return[{from:n,to:E(e.ended_at)||(e.outcome?n:1/0)}]}function jg({task:e,why:n}){let o=e.state==="waiting"?e.depends_on:void 0;return n||(o?.length?r(`after {job}
在 {job} 之后`,{job:o.slice(0,5).join(", ")+(o.length>5?", …":"")}):"")}var $g=24,Ma=100;function Eg(e,n,o){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=he(()=>s(e),[e]),i=a.length>Ma?s(e.slice(n,o+1)).slice(0,Ma):a,l=S(i.length>0&&!Je()?P("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function Zr(e,n,o){let s=o&&t(ji,{href:$({sort:n}),children:e});return{title:e,head:s,sorted:o!==n?void 0:n==="duration"?"descending":"ascending"}}function hd({run:e,tries:n,rows:o,order:s,shown:a}){let[[i,l],c]=C([0,Ma]),m=xt((k,N)=>c([k,N]),[]),d=Eg(o,i,l),u=he(()=>n.flatMap(Og),[n]),f=he(()=>ed(u,e.retries??0),[u,e.retries]),h={offsetOf:f,length:Math.max(f(E(e.ended_at)||vo.value),1)},b=u.length>0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:Y(h.length)})]}),y=he(()=>n.some(({attempt:k})=>k?.call),[n]),x=[{...Zr(r(`Task
任务`),"shard",s),least:200,text:({name:k,attempt:N})=>Hi(k,N?.number),cell:k=>t("a",{href:fo([k]),onClick:po,"aria-current":a.includes(k)||void 0,children:t(on,{name:k.name,number:k.attempt?.number})})},{...Zr(r(`State
状态`),"state",s),width:164,cell:({state:k})=>t(L,{state:k})},{...Zr(y?r(`Executor or node
执行器或节点`):r(`Node
节点`),"node",s),width:y?190:100,show:"minor",cell:({attempt:k,shard:N})=>k?.call?.executor&&!Je(e.namespace)?t("a",{href:P("/ui/executors",{ns:e.namespace,app:k.call.app}),title:k.call.executor,children:k.call.executor.replace(/^http:\/\/|\/$/g,"")}):t(Dt,{names:[d.get(k?.node??"")??(k?.node===N?.attempt.node?N?.node_name:void 0)]})},{title:r(`Timeline
时间线`),show:"minor",head:b||void 0,cell:k=>t(Ng,{one:k,axis:h})},{...Zr(r(`Duration
耗时`),"duration",s),width:96,show:"minor",cell:({attempt:k})=>k?.outcome&&!k.ended_at?t(Te,{}):t(rt,{run:k})},{title:r(`Details
详情`),least:240,cell:k=>{let N=k.attempt===k.shard?.attempt&&!k.shard?.waiting&&k.shard?.progress;if(N)return t(fd,{progress:N});let B=k.attempt===k.shard?.attempt&&(k.shard?.child_run_id??k.task.child_run_id),q=jg(k);return t(g,{children:[B&&t(ne,{id:B})," ",(q||!B)&&t(M,{cause:k.cause,text:q,job:_(e)})]})}},{title:r(`Show this log beside the others
并排显示此日志`),head:t(jo,{children:r(`Show this log beside the others
并排显示此日志`)}),width:48,cell:k=>Ot(k)&&!a.includes(k)&&t("a",{class:"button icon-button plain pin",onClick:po,href:fo([...a.slice(0,Da-1),k]),"aria-label":r(`Show this log beside the others
并排显示此日志`),title:r(`Show this log beside the others
并排显示此日志`),children:t(ie,{name:"split"})})}];return t(J,{label:r(`Attempts
尝试`),tall:n.length<=$g,columns:x,rows:o,onRange:m,keyOf:({key:k})=>k,isCurrent:k=>a.includes(k),empty:r(`No task or shard matches the filter.
没有符合条件的任务或分片。`)})}p();var Ja=["state","shard","duration","start","node"],Fg=10,Xr=({task:e})=>e.shards>1,Yr=e=>e.length>Fg||e.some(Xr);function Dg(e){let n=new Map(e.flatMap(({shard:o})=>o?.node_name?[[o.attempt.node,o.node_name]]:[]));return({attempt:o})=>o?.call?.executor??n.get(o?.node??"")??""}var Ig=new Intl.Collator("en",{numeric:!0});function Mg(e,n,o){let s=be(),a=n==="node"?[...new Set(e.map(o))].sort(Ig.compare):[],i=new Map(a.map((m,d)=>[m,m?d:a.length])),l={shard:()=>0,state:({result:m})=>Lt(m),duration:({attempt:m})=>m&&(m.ended_at||!m.outcome)?-Tn(m,s):0,start:({attempt:m})=>E(m?.started_at)||Number.MAX_SAFE_INTEGER,node:m=>i.get(o(m))??0}[n];return e.map(m=>({one:m,rank:l(m)})).sort((m,d)=>m.rank-d.rank).map(({one:m})=>m)}function gd(e,{state:n,task:o,words:s,order:a}){let i=_o(s),l=Dg(e),c=d=>`${d.name} ${d.shard&&Xr(d)?d.shard.shard:""} ${l(d)}`,m=e.filter(d=>!o||d.task.name===o).filter(d=>!n||d.counts&&d.result===n).filter(d=>i.length===0||Vn(c(d),i));return Mg(m,a,l)}function es(e){let n=new Map;for(let{result:s}of e.filter(a=>a.counts))n.set(s,(n.get(s)??0)+1);let o=s=>s==="succeeded"?-1:Lt(s);return[...n].sort(([s],[a])=>o(s)-o(a))}V(["By node","按节点"],["By start time","按开始时间"],["By task and shard","按任务和分片"],["Failures first","失败优先"],["Longest first","耗时最长优先"]);var Jg={state:"Failures first",shard:"By task and shard",duration:"Longest first",start:"By start time",node:"By node"};function Bg({tries:e,order:n,rows:o}){return t(ue,{children:[t(_t,{name:"q",label:r(`Task, shard or node
任务、分片或节点`),main:!0}),t(Ue,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:es(e).map(([s])=>s)}),t("select",{name:"sort","aria-label":r(`Order
排序`),value:n,onChange:s=>U($({sort:s.currentTarget.value})),children:Ja.map(s=>t("option",{value:s,children:r(Jg[s])},s))}),t(Ee,{name:"of",label:r(`Task
任务`)}),t("small",{role:"status",children:o<e.length&&r(`Rows: {rows} of {all}
{rows} / {all} 行`,{rows:o,all:e.length})})]})}function bd({run:e,tries:n,shown:o}){let s=Yr(n),[a,i,l]=[w("state"),w("of"),w("q")],c=Ja.find(h=>h===w("sort"))??(s?"state":"shard"),m=he(()=>gd(n,{state:a,task:i,words:l,order:c}),[n,a,i,l,c]),d=X(null),u=JSON.stringify([a,i,l,c]),f=X(u);return fe(()=>{f.current!==u&&d.current?.querySelector(".table")?.scrollTo(0,0),f.current=u},[u]),t("div",{ref:d,children:[(s||m.length<n.length)&&t(Bg,{tries:n,order:c,rows:m.length}),t(hd,{run:e,tries:n,rows:m,order:s?c:void 0,shown:o})]})}p();var ho=20,yd=e=>e.slice(0,ho).join(", ")+(e.length>ho?", …":"");function qg({task:e,shards:n,run_id:o,for:s}){return`${(e&&n?r(`{n} shard of {task}|{n} shards of {task}
{task} 的 {n} 个分片`,{n,task:e}):e)??r(`steps that could not be checked
无法检查的步骤`)} (${s??o})`}var wd=e=>yd(Object.values(e.unstarted??{}).flat().map(qg));function zg({plan:e}){let n=(...o)=>yd(e.tasks.filter(({action:s})=>o.includes(s)).map(({name:s})=>s));return t(re,{rows:[[r(`Kept
保留`),n("keep")],[r(`Marked as done
标记为完成`),n("mark_done")],[r(`Passed without running
未运行即跳过`),wd(e)],[r(`Will run
将运行`),n("continue","repeat","add")],[r(`Skipped or removed
跳过或移除`),n("skip","remove")],[r(`New workspace
新工作区`),e.new_workspace]]})}async function Wg(e,n){let o=s=>I("POST",ge(e.id,"/retry/plan"),s);try{return t(zg,{plan:await o(n)})}catch(s){if(oe(s).status!==409||!n.mark_done||n.mark_unstarted)throw s;let a=await o({...n,mark_unstarted:!0}).then(wd,()=>"");if(!a)throw s;return t(T,{tone:"warn",children:r(`These steps never ran: {steps}. To run them, retry each called run, where you can mark the failed step as done, and then retry this run. To pass them without running, select the option above.
以下步骤从未运行：{steps}。若要运行它们，请先重试各个被调用的运行（可在其中将失败的步骤标记为完成），再重试本次运行。若要直接跳过，请勾选上方的选项。`,{steps:a})})}}function Hg({run:{tasks:e=[],cancelling:n}}){let o=["failed","cancelled","upstream_failed"].flatMap(a=>e.filter(i=>i.state===a&&i.wait_driver!=="approval"));if(o.length===0)return null;let s=r(`Mark as done, if you have done the work by hand
将已手动处理的任务标记为完成`);return t("div",{class:"field",role:"group","aria-label":s,children:[s,t("div",{class:"spaced",children:[o.slice(0,ho).map(({name:a,shards:i,state:l})=>t(qe,{name:"done",value:a,label:i<=1?a:l==="failed"&&!n?r(`{task} (its failed shards)
{task}（失败的分片）`,{task:a}):r(`{task} (all {n} shards; with max_failures, only those that started)
{task}（全部 {n} 个分片；设置了 max_failures 时仅限已启动的分片）`,{task:a,n:i})},a)),o.length>ho&&r(`and {n} more
另有 {n} 项`,{n:o.length-ho})]}),o.some(a=>a.wait_driver==="job")&&t(qe,{name:"unstarted",label:r(`In the called runs, also pass the steps that never ran
同时跳过被调用运行中从未运行的步骤`)})]})}var Vg=e=>t("p",{children:r(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function vd({run:e}){let{job:n,version:o,current_version:s}=e,a=e.changed_jobs??(s?[{job:n,version:o,current_version:s}]:[]);if(a.length===0)return null;let i=mt(e)?r(`Continue with the current version
用当前版本继续`):r(`Retry with the current version
用当前版本重试`);return t(T,{tone:"warn",children:[t(us,{jobs:a}),t("p",{children:r(`This uses the old version. To use the current one, choose “{action}” instead.
此操作使用旧版本。如需使用当前版本，请改选“{action}”。`,{action:i})})]})}function Ba(e,n){let o=Di(e)&&(!n||!!e.changed_jobs),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:n,from_tasks:[K(c,"from")].filter(Boolean),mark_done:c.has("done")?c.getAll("done"):void 0,mark_unstarted:c.has("done")&&c.has("unstarted")||void 0}),i=c=>Wg(e,a(c)),l=c=>I("POST",ge(e.id,"/retry"),a(c));return{verb:n?r(`Retry with the current version
用当前版本重试`):r(`Retry
重试`),icon:"retry",body:t(g,{children:[t(Ii,{}),n?t(us,{jobs:e.changed_jobs??[]}):t(vd,{run:e}),s.length>0&&t(ye,{name:"from",label:r(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",r(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(Hg,{run:e}),t(Ft,{dryRun:i})]}),targets:o?[{...Eo(e,""),perform:l}]:[]}}var kd=e=>({verb:r(`Continue with the current version
用当前版本继续`),icon:"retry",body:Vg(e),targets:mt(e)&&e.current_version?[Eo(e,"/update")]:[]});function xd(e){let n=e.tasks?.filter(a=>a.failed>0&&!a.marked_done)??[],o=async a=>{let i=K(a,"task"),l=n.find(({name:m})=>m===i)?.items,c=Ct(a,"shards").map(m=>{let d=/^\d+$/.test(m)?Number(m):l?.find(({name:u})=>u===m)?.shard;if(d===void 0)throw new xe(r(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:m}));return d});await I("POST",ge(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:c})},s=n.some(a=>a.shards>1);return{verb:r(`Retry one task
重试单个任务`),icon:"retry",body:t(g,{children:[t("p",{children:r(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(vd,{run:e}),t(ye,{name:"task",label:r(`Task
任务`),options:n.map(({name:a})=>[a,a])}),s&&t(H,{name:"shards",label:r(`Shards
分片`),hint:r(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:n.length>0&&(e.tasks_total>1||s)?[{...Eo(e,""),perform:o}]:[]}}p();var qa=4;function Td({tries:e,task:n}){let o=ae.value==="zh"?"，":", ",s=n&&!n.marked_done&&n.state!=="skipped"?n.shards-(n.items?.length??0):0;return t("span",{class:"counts",children:[es(e).map(([a,i],l)=>t(g,{children:[l>0&&o,t("a",{class:ze(a).tone,href:$({state:a,of:n?.name,q:null,view:null}),"aria-current":w("state")===a&&w("of")===(n?.name??"")||void 0,children:[O(i)," ",j(a)]})]},a)),s>0&&`${o}${O(s)} ${j("not_started")}`]})}function Cd({tries:e}){let n=[...new Set(e.filter(a=>a.shard&&Xr(a)).map(({task:a})=>a))],o=n.sort((a,i)=>Lt(a.state)-Lt(i.state)).slice(0,qa),s=e.some(({task:a})=>a!==o[0]);return t("ul",{class:"run-summary",children:[s&&t("li",{children:[o.length>0&&t("span",{class:"muted",children:r(`All tasks and shards
所有任务和分片`)}),t(Td,{tries:e})]}),o.map(a=>t("li",{children:[t("span",{class:"muted",children:a.name}),t(Td,{tries:e.filter(i=>i.task===a),task:a}),t("small",{children:a.duration?Y(Ne(a.duration)):a.started_at&&t(rt,{run:a})})]},a.name)),n.length>qa&&t("li",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:n.length-qa})})]})}var za=20;function Ug({run:e}){let n=Object.entries(e.task_last_success??{});return t("span",{class:"spaced",children:[n.slice(0,za).map(([o,s])=>t("span",{class:"tag",children:[o,": ",s?t(R,{at:s,job:_(e)}):r(`none yet
暂无`)]},o)),n.length>za&&r(`and {n} more
另有 {n} 项`,{n:n.length-za})]})}function Kg({run:e}){let n=_(e);return t(re,{rows:[[r(`Run
运行`),t("span",{class:"mono",children:e.id})],[r(`Command
命令`),e.command&&t("code",{class:"command-line",children:e.command})],[r(`Namespace
命名空间`),e.command&&e.namespace],[r(`Version
版本`),Ia(e)&&t("a",{href:Me(n,"source",{version:e.version}),children:e.version})],[r(`Trigger
触发方式`),j(e.trigger)],[r(`Started by
发起者`),e.started_by&&Kn(e)],[r(`Requested by
请求人`),e.requested_by?.map(je).join(", ")],[r(`Chosen nodes
所选节点`),e.selection&&xa(e.selection)],[r(`Tasks on other nodes
在其他节点上运行的任务`),e.selection?.elsewhere?.join(", ")],[r(`Approved by
批准者`),e.approved_by?.join(", ")],[e.caller?r(`Called by
调用方`):r(`Upstream run
上游运行`),e.upstream_run_id&&t(ne,{id:e.upstream_run_id})],[r(`Due
计划时间`),t(R,{at:tn(e),job:n})],[r(`Time (run.time)
时间（run.time）`),e.run_time&&t(R,{at:e.run_time,job:n})],[r(`Previous success (run.last_success)
上次成功（run.last_success）`),e.last_success&&t(R,{at:e.last_success,job:n})],[r(`Previous success of each task (run.task_last_success)
各任务的上次成功（run.task_last_success）`),e.task_last_success&&t(Ug,{run:e})],[r(`Started
开始时间`),t(R,{at:e.started_at,job:n})],[r(`Duration
耗时`),t(rt,{run:e})],[r(`Tasks finished
已结束任务`),e.tasks_total>1&&`${O(e.tasks_done)} / ${O(e.tasks_total)}`],[r(`Workspace
工作区`),e.workspace_node&&t(Dt,{names:[e.workspace_node]})],[r(`Parameters
参数`),e.params&&t(ft,{of:e.params})],[r(`Archived
已归档`),e.archived&&r(`The run can be read, but not retried.
此运行可以查看，但无法重试。`)]]})}function Gg({run:e}){let n=ge(e.id,"/why",{lang:ae.value}),o=S(Je(e.namespace)?null:n,{on:["run"],run:e.id,every:mt(e)?2e3:void 0}).data;if(!o?.cause||mt(e)&&e.tasks?.some(i=>i.name===o.cause?.task&&Ta(i)))return null;let s=e.state==="succeeded"&&o.cause.kind!=="slow",a=ae.value==="zh"&&!o.untranslated?.some(({cause:i})=>i.text===o.cause?.text);return t(T,{tone:ze(e.state).tone==="good"||e.delayed_until?"info":"warn",children:[t("details",{children:[t("summary",{children:[t(M,{cause:a?void 0:o.cause,text:o.cause.text,job:_(e),frame:s?Ri:void 0}),e.error_line&&t("code",{class:"error-line",children:e.error_line})]}),t(Fn,{why:o,job:_(e)})]}),t(Ai,{of:e,job:_(e)})]})}function Qg({run:e}){let n=e.tasks?.filter(o=>o.marked_done)??[];return n.length===0?null:t(T,{tone:"info",children:n.map(({name:o,marked_done:s})=>t("p",{class:"spaced",children:[t("strong",{children:o}),t("span",{children:s?.by?r(`Marked as done by {name}
由 {name} 标记为完成`,{name:je(s.by)}):r(`Marked as done
标记为完成`)}),t(R,{at:s?.at,job:_(e)})]},o))})}function Zg({run:e}){let n=he(()=>Gr(e),[e]),{shown:o,newer:s}=dd(e,n),a=w("view")==="graph"?"graph":"attempts",i=[["attempts",r(`Attempts
尝试`)],["graph",r(`Graph
依赖图`)]],l=e.tasks_total>1&&t(Ge,{label:r(`Tasks
任务`),value:a,options:i,onChange:c=>U($({view:c}))});return t(g,{children:[t(Kg,{run:e}),e.late_result&&t(T,{tone:e.late_result.counted?"info":"warn",children:r(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),e.side&&t(T,{tone:"info",children:_a()}),t(Qg,{run:e}),t(Gg,{run:e}),Je(e.namespace)&&e.state!=="succeeded"&&(e.failure??e.reason)&&t(T,{tone:"warn",children:t(It,{of:e,job:_(e)})}),t(Wr,{run:e}),t(A,{title:r(`Tasks
任务`),actions:l,class:"attempts",children:[Yr(n)&&t(Cd,{tries:n}),a==="graph"?t(Dr,{tasks:e.tasks?.map(ha)??[],shape:`${e.id} ${e.version}`,linkOf:({name:c})=>$({task:c,shard:null,attempt:null,line:null}),current:o[0]?.task.name}):t(bd,{run:e,tries:n,shown:o})]}),t(pd,{run:e,shown:o,newer:s})]})}function Xg({id:e}){let n=S(ge(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&mt(s)&&!s.delayed_until?700:void 0})),o=n.data;return t(D,{title:o?.command?r(`Run of a command
命令的运行`):o?r(`Run of {job}
{job} 的运行`,{job:G(_(o))}):r(`Run {id}
运行 {id}`,{id:e}),heading:o&&!o.command?t(g,{children:[t(ot,{id:_(o)})," ",t("span",{class:"muted",children:"/"})," ",r(`Run
运行`)]}):void 0,fill:!0,zone:ee(o&&_(o)),aside:o&&t(Ca,{run:o}),actions:o&&!o.archived&&t(g,{children:[!o.command&&t(g,{children:[t(F,{primary:!0,action:Ba(o,!!o.changed_jobs),shortcut:"r"}),o.changed_jobs&&t(F,{action:Ba(o,!1)}),t(F,{action:xd(o)}),t(F,{action:kd(o)})]}),t(F,{action:Fo([o])})]}),children:[t(Q,{of:n,children:s=>t(Zg,{run:s},ae.value)}),n.error?.status===404&&!Je()&&t("p",{children:[r(`A skipped time has no run, and an old run may no longer be kept. The ledger may still show the outcome.
跳过的时间没有运行，较早的运行也可能已不再保留。台账中可能仍有其结果。`)," ",t("a",{href:"/ui/ledger",children:r(`Ledger
台账`)})]})]})}p();var _d=({job:e},n)=>Me(_(e),"trends",{range:w("range"),task:n}),Yg=()=>[{title:r(`Task
任务`),share:18,cell:e=>t("a",{href:_d(e,e.task),title:e.task,children:e.task})},{title:r(`Difference
变化`),width:230,sorted:"descending",cell:({change:e})=>t(io,{of:e})},{title:r(`Job
作业`),cell:e=>t("a",{class:"name trend-job",href:_d(e),title:_(e.job),children:t(Oe,{id:_(e.job)})})},{title:r(`At first
最初耗时`),width:100,show:"minor",cell:({change:e})=>t(Nt,{of:e.before})},{title:r(`Usually
通常耗时`),width:100,show:"minor",cell:({change:e})=>t(Nt,{of:e.usual})}];function eb({report:e}){let{tasks:n,total:o,skipped_jobs:s}=e,a=[s&&r(`{n} job was not examined in time. Filter to include it.|{n} jobs were not examined in time. Filter to include them.
有 {n} 个作业未能在时限内检查。请缩小筛选范围。`,{n:s}),e.more_tasks&&r(`A job has so many tasks that some were not examined.
某个作业的任务过多，部分任务未检查。`),o>n.length&&r(`These are the largest {n} of {total} slowdowns. Filter to see the others.
共有 {total} 个任务变慢，这里是变慢最多的 {n} 个。筛选后可查看其余任务。`,{n:n.length,total:o})].filter(Boolean);return a.length>0?t(T,{tone:"warn",children:a.join(" ")}):null}function tb(){let e=P("/v1/slowdowns",{...Ke(),...Jr(ee())}),n=S(e,{every:5*To}),o=n.data;return t(D,{title:r(`Trends
趋势`),aside:t("span",{class:"muted",children:r(`Tasks that have become slower
变慢的任务`)}),fill:!0,children:[t(ue,{children:[t(ht,{}),t(Br,{})]}),t(le,{of:n}),t(we,{of:o}),o&&t(eb,{report:o}),(o??!n.error)&&t(J,{main:!0,label:r(`Tasks that have become slower
变慢的任务`),columns:Yg(),rows:o?.tasks,outdated:n.of!==e,keyOf:({job:s,task:a})=>`${_(s)} ${a}`,empty:r(`No task of {n} job has become slower.|No task of {n} jobs has become slower.
{n} 个作业中没有任务变慢。`,{n:o?.jobs??0})}),t(Ir,{})]})}p();var Wa=["waiting","running"];function nb(){let e=Wa.filter(n=>n===w("state"));return t(D,{title:r(`Current tasks
当前任务`),fill:!0,children:[t(ue,{children:[t(ht,{}),t(Ue,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:Wa})]}),t(Gi,{main:!0,answer:Vi({...Ke(),limit:Ui}),states:e.length>0?e:Wa})]})}export{dp as Apply,gp as Audit,Tp as Autoscale,Op as Calendar,Np as Calendars,Pp as Cron,ju as Edit,qp as Events,eu as Executors,Vp as Failures,kh as Job,Eh as Ledger,Vh as MyJobs,ag as Node,tg as Nodes,Fp as Pool,Ep as Pools,Zu as Receivers,Xg as Run,Jh as Runs,Eu as Secrets,np as Silences,tb as Slowdowns,nb as Tasks,Hu as Tokens};
